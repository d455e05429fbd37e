// Moves a personal link's secret from the address into the form. Only the button sends it, because mail scanners open
// links and run their scripts, and would otherwise spend a link that works once.
"use strict";
{
  const form = document.getElementById("sign-in");
  const button = form.querySelector("button");

  const takeSecret = () => {
    // The link that skips to the content also sets a fragment.
    if (!/^#[0-9a-f]+$/.test(location.hash)) {
      return;
    }
    form.elements.link.value = location.hash.slice(1);
    history.replaceState(null, "", location.pathname + location.search);
    document.querySelectorAll("[data-without-link]").forEach(part => part.hidden = true);
    document.querySelectorAll("[data-with-link]").forEach(part => part.hidden = false);
    button.focus();
  };
  takeSecret();
  addEventListener("hashchange", takeSecret);

  // A second click would discard the answer to the first, which has spent the link.
  form.addEventListener("submit", event => {
    if (button.ariaDisabled === "true") {
      event.preventDefault();
    }
    button.ariaDisabled = "true";
  });
  addEventListener("pageshow", () => button.ariaDisabled = null);
}
