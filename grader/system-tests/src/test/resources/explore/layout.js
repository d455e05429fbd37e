// Lists what overlaps or is cut off on the page of assay explore, one problem per line.
(() => {
  document.getAnimations().forEach(animation => animation.finish());
  const problems = [];
  const root = document.documentElement;
  const isLecture = root.classList.contains('lecture');
  for (const box of [root, ...document.querySelectorAll('#picture, #drawing, #verdict, #decide, #state')]) {
    const mayScroll = box !== root && box.id !== 'picture' && !isLecture;
    if (box.scrollWidth > box.clientWidth + 1) problems.push(`${box.id || 'the page'} is too wide`);
    if (box.scrollHeight > box.clientHeight + 1 && !mayScroll) problems.push(`${box.id || 'the page'} is too high`);
  }

  // Each line of text, without the empty space above and below its letters.
  const lines = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const {currentNode: node, currentNode: {parentElement: parent}} = walker;
    if (!node.data.trim() || !parent.checkVisibility() || parent.closest('.lecture h1')) continue;
    const range = document.createRange();
    range.selectNode(node);
    for (const {left, right, top, bottom, height} of range.getClientRects()) {
      lines.push({parent, text: node.data, left, right, top: top + height / 4, bottom: bottom - height / 4});
    }
  }
  const layer = line => line.parent.closest('.lane-names, #drawing, #decide, #state');
  const overlap = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
  lines.forEach((line, index) => {
    const frame = (line.parent.closest('.cell, .pill, .node, .table, button') ?? root).getBoundingClientRect();
    if (line.left < frame.left - 1 || line.right > frame.right + 1) problems.push(`"${line.text}" sticks out`);
    const other = lines.slice(0, index).find(one => layer(one) === layer(line) && overlap(one, line));
    if (other) problems.push(`"${line.text}" overlaps "${other.text}"`);
  });

  for (const selector of ['.lane-names .pill', '.ring .body']) {
    const boxes = [...document.querySelectorAll(selector)].map(one => one.getBoundingClientRect());
    if (boxes.some((one, index) => boxes.slice(0, index).some(other => overlap(one, other)))) {
      problems.push(`two of ${selector} overlap`);
    }
  }
  const words = document.querySelector('.event .words')?.getBoundingClientRect();
  if ([...document.querySelectorAll('.graph .arrow')].some(one => one.getBoundingClientRect().right > words.left)) {
    problems.push('an arrow reaches the words');
  }
  return problems.join('\n');
})()
