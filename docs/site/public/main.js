// Changes to DocFX's template "modern", which calls start() before it renders a page.

// The words of four or more letters that Lunr, DocFX's search engine, leaves out of its index.
const stopWords = new Set(
  `able about across after almost also among because been cannot could dear does either else ever
  every from have hers however into just least like likely might most must neither often only other rather said says
  should since some than that their them then there these they this twas wants were what when where which while whom
  will with would your`.split(/\s+/),
);

// The index splits words at dots and hyphens, but the template does not split a query, so it would find no key or
// option. A short word may be missing from the index, so it only improves the rank.
/** @param {string} text */
function toQuery(text) {
  const words = text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? ["_"];
  return words.map(word => (word.length < 4 || stopWords.has(word) ? word : `+${word}`)).join(" ");
}

/** @typedef {{ summary: string }} Hit */

// The template has no hook for its search, which runs in its only worker.
class SearchWorker extends Worker {
  /** @param {ConstructorParameters<typeof Worker>} parameters */
  constructor(...parameters) {
    super(...parameters);

    // Pages that have the query literally come before those that only have its words.
    this.addEventListener("message", (/** @type {MessageEvent<{ d?: Hit[] }>} */ { data }) => {
      const input = /** @type {HTMLInputElement} */ (document.getElementById("search-query"));
      const query = input.value.trim().toLowerCase();
      const hasQuery = (/** @type {Hit} */ hit) => Number(hit.summary.toLowerCase().includes(query));
      data.d?.sort((first, second) => hasQuery(second) - hasQuery(first));
    });
  }

  /** @param {{ q?: string }} message */
  postMessage(message) {
    super.postMessage(message.q ? { q: toQuery(message.q) } : message);
  }
}

// A search result opens a page with ?q=..., and a page of keys is long. A row that starts with the text defines it.
function showMatch() {
  const query = new URLSearchParams(location.search).get("q")?.trim().toLowerCase();
  if (!query || location.hash) {
    return;
  }

  const blocks = [...document.querySelectorAll("article :is(tr, p, li, h2, h3, pre)")];
  const readText = (/** @type {Element} */ element) => element.textContent.trim().toLowerCase();
  const match =
    blocks.find(block => block instanceof HTMLTableRowElement && readText(block.cells[0]).split(" ")[0] === query) ??
    blocks.find(block => readText(block).includes(query));
  match?.classList.add("found");
  match?.scrollIntoView({ block: "center" });
}

// main.css lays out cells and tables by these classes.
function classifyTables() {
  for (const table of document.querySelectorAll("table")) {
    const labels = [...table.rows[0].cells].map(cell => cell.textContent);
    for (const cell of table.querySelectorAll("td")) {
      const length = cell.textContent.length;
      cell.dataset.label = labels[cell.cellIndex];
      cell.classList.toggle("name", cell.cellIndex === 0 && length <= 32);
      cell.classList.toggle("prose", length > 60);
    }

    const hasProse = table.querySelector(".prose") !== null;
    table.classList.toggle("stacked", hasProse && (labels.length > 2 || labels.includes("meaning")));
  }
}

export default {
  start() {
    window.Worker = SearchWorker;
    classifyTables();

    // The template wraps the tables after start(), which moves the text.
    setTimeout(showMatch);
  },
};
