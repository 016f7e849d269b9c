// Shows the selected block or device in the section "The ledger". LedgerView.cs writes the views.

/** @typedef {string | [text: string, target: string]} ViewCell */
/** @typedef {{title: string, text: string, columns: string[], rows: ViewCell[][]}} LedgerView */

const ledger = /** @type {HTMLElement} */ (document.querySelector(".ledger"));
const deviceChoice = ledger.querySelector("select");
const viewPanel = /** @type {HTMLElement} */ (ledger.querySelector(".view"));

/** @type {Record<string, LedgerView>} */
const ledgerViews = JSON.parse(ledger.dataset.views ?? "{}");

/** @type {(parent: Element, tag: string, text?: string) => HTMLElement} */
function appendElement(parent, tag, text = "") {
  return parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }));
}

/** @type {(view: LedgerView) => void} */
function appendTable(view) {
  const box = Object.assign(appendElement(viewPanel, "div"), { className: "scroll", tabIndex: 0 });
  const table = appendElement(box, "table");
  const headings = appendElement(appendElement(table, "thead"), "tr");
  for (const column of view.columns) appendElement(headings, "th", column).setAttribute("scope", "col");

  const body = appendElement(table, "tbody");
  for (const cells of view.rows) {
    const row = appendElement(body, "tr");
    for (const cell of cells) {
      if (typeof cell === "string") appendElement(row, "td", cell);
      else appendElement(appendElement(row, "td"), "button", cell[0]).dataset.view = cell[1];
    }
  }
}

/**
 * Marks the selected block, the blocks to which its view links, and their anchors.
 * @type {(id: string) => void}
 */
function markDrawing(id) {
  const links = ledgerViews[id].rows.flat().filter(cell => typeof cell !== "string");
  const related = new Set([id, ...links.map(link => link[1])]);
  for (const box of ledger.querySelectorAll("g")) {
    box.setAttribute("aria-pressed", String(box.dataset.view === id));
    box.classList.toggle("related", related.has(box.dataset.view ?? ""));
  }
  for (const path of ledger.querySelectorAll("path")) {
    path.classList.toggle("related", related.has(path.dataset.from ?? ""));
  }
}

/** @type {(id: string) => void} */
function selectView(id) {
  const view = ledgerViews[id];
  const hadFocus = viewPanel.contains(document.activeElement);
  viewPanel.replaceChildren();
  const heading = Object.assign(appendElement(viewPanel, "h3", view.title), { tabIndex: -1 });
  appendElement(viewPanel, "p", view.text).className = "answer";
  if (view.rows.length > 0) appendTable(view);
  markDrawing(id);
  if (deviceChoice) deviceChoice.value = id.startsWith("device") ? id : "";

  // The clicked button is gone, and the keyboard must not lose its place.
  if (hadFocus) heading.focus();
}

/** @type {(target: EventTarget | null) => void} */
function selectTarget(target) {
  const id = target instanceof Element && target.closest("[data-view]")?.getAttribute("data-view");
  if (id) selectView(id);
}

ledger.addEventListener("click", event => selectTarget(event.target));
ledger.querySelector("svg")?.addEventListener("keydown", event => {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  selectTarget(event.target);
});
deviceChoice?.addEventListener("change", () => selectView(deviceChoice.value));
selectTarget(ledger.querySelector("g.global") ?? ledger.querySelector("g"));
