package dev.assay.labs.leaderboard.testbed;

/** The page that shows the snapshots which the service pushes. */
final class RealPage {
    static final String HTML = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Leaderboard</title>
            <link rel="icon" href="data:,">
            <link rel="stylesheet" href="board.css">
            <script type="module" src="board.js"></script>
            <main>
            <h1>Top ten</h1>
            <p id="status">Waiting for the first snapshot...</p>
            <table>
            <thead><tr><th>Rank</th><th>Player</th><th>Score</th></tr></thead>
            <tbody id="rows"></tbody>
            </table>
            <p><button id="win">Let a random player win</button></p>
            </main>
            </html>
            """;

    static final String STYLE = """
            :root { color-scheme: light dark; }
            body { font: 18px/1.5 system-ui, sans-serif; margin: 2rem auto; max-width: 32rem; padding: 0 1rem; }
            table { border-collapse: collapse; width: 100%; }
            th, td { border-bottom: 1px solid #8886; overflow-wrap: anywhere; padding: 0.3rem; text-align: left; }
            th:last-child, td:last-child { font-variant-numeric: tabular-nums; text-align: right; }
            button { font: inherit; padding: 0.3rem 1rem; }
            """;

    static final String SCRIPT = """
            const say = text => { document.getElementById('status').textContent = text; };
            const upTo = max => 1 + Math.floor(Math.random() * max);

            async function request(path, options) {
              const response = await fetch(path, options);
              const answer = await response.json();
              if (!response.ok) {
                throw new Error(answer.error);
              }
              return answer;
            }

            function draw(snapshot) {
              const table = document.getElementById('rows');
              table.replaceChildren();
              for (const { rank, nickname, score } of snapshot.rows ?? []) {
                const row = table.insertRow();
                [rank, nickname, score].forEach(value => { row.insertCell().textContent = value; });
              }
              say(`${snapshot.period}, snapshot ${snapshot.version}`);
            }

            document.getElementById('win').onclick = () => {
              const win = { eventId: crypto.randomUUID(), userId: `player-${upTo(15)}`, points: upTo(100) };
              request('win', { method: 'POST', body: JSON.stringify(win) })
                .catch(error => say(`The win was not sent: ${error.message}`));
            };

            let next = 0;
            while (true) {
              try {
                const pushed = await request(`pushes?from=${next}`);
                next = pushed.next;
                if (pushed.snapshot) {
                  draw(pushed.snapshot);
                }
              } catch (error) {
                say(`This instance does not answer (${error.message}). Retrying...`);
                next = 0;
                await new Promise(resolve => setTimeout(resolve, 1000));
              }
            }
            """;

    private RealPage() {}
}
