// The server renders every result. This script only sends the controls' values and places the parts that arrive.

/** The pause after a change, so that a dragged slider sends few requests. */
const settleMilliseconds = 60;

const token = new URLSearchParams(location.search).get("token");
const controls = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".control")]);
const dialog = /** @type {HTMLDialogElement} */ (getElement("player"));
let request = new AbortController();
let timer = 0;

/** True while results are missing, so that the page asks again after the player has interrupted it. */
let isUnfinished = false;

/** @param {string} id */
function getElement(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/** @param {HTMLElement} control */
function readControl(control) {
  const inputs = [...control.querySelectorAll("input")];
  const checked = inputs.filter(input => input.checked).map(input => input.value);
  const step = inputs[0]?.dataset.values?.split("|")[inputs[0].valueAsNumber];
  return step ?? control.querySelector("select")?.value ?? checked.join();
}

/**
 * Sets every control. One that has no valid value returns to that of the scenario.
 * @param {string} query
 */
function writeControls(query) {
  for (const control of controls) {
    const wanted = new URLSearchParams(query).get(control.dataset.name ?? "");
    for (const value of [control.dataset.initial ?? "", ...(wanted === null ? [] : [wanted])]) {
      for (const option of control.querySelectorAll("option")) {
        if (option.value === value) option.selected = true;
      }
      for (const input of control.querySelectorAll("input")) {
        const step = input.dataset.values?.split("|").indexOf(value) ?? -1;
        if (step >= 0) input.valueAsNumber = step;
        input.checked = value.split(",").includes(input.value);
      }
    }
  }
  onChange();
}

function createQuery() {
  return new URLSearchParams(controls.map(control => [control.dataset.name ?? "", readControl(control)]));
}

/** @param {string} path */
function createAddress(path) {
  return `/${path}?${new URLSearchParams([["token", token ?? ""], ...createQuery()])}`;
}

function stopRequest() {
  request.abort();
  clearTimeout(timer);
}

function onChange() {
  stopRequest();
  for (const control of controls) {
    control.querySelector("b")?.replaceChildren(readControl(control));
    control.querySelector("[type=range]")?.setAttribute("aria-valuetext", readControl(control));
    control.querySelector(".error")?.replaceChildren();
  }
  for (const part of document.querySelectorAll(".part")) part.classList.add("stale");
  getElement("status").textContent = "Timing";
  isUnfinished = true;
  timer = setTimeout(loadResults, settleMilliseconds);
}

/**
 * Places the parts of one line of results, and returns whether the job is done.
 * @param {string} line
 * @returns {boolean}
 */
function showParts(line) {
  const { parts, done } = JSON.parse(line);
  for (const [id, html] of Object.entries(parts)) {
    getElement(id).innerHTML = html;
    getElement(id).classList.remove("stale");
  }
  return done;
}

async function loadResults() {
  stopRequest();
  request = new AbortController();
  const { signal } = request;
  history.replaceState(null, "", `#${createQuery()}`);
  getElement("again").hidden = true;
  let status = "Stopped by another tab, or by Ctrl-C.";
  try {
    const response = await fetch(createAddress("results"), { signal });
    if (!response.ok || !response.body) throw new Error(response.statusText);
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let chunk = await reader.read(); !chunk.done && !signal.aborted; chunk = await reader.read()) {
      const lines = (rest + chunk.value).split("\n");
      rest = lines.pop() ?? "";
      if (lines.map(showParts).includes(true)) [status, isUnfinished] = ["Done.", false];
    }
  } catch {
    status = "No answer. Start twolayerchain explore again, and open its new address.";
  }
  if (!signal.aborted) {
    getElement("status").textContent = status;
    getElement("again").hidden = !isUnfinished;
  }
}

function openPlayer() {
  stopRequest();
  dialog.append(Object.assign(document.createElement("iframe"), { title: "Episode", src: createAddress("player") }));
  dialog.showModal();
}

dialog.addEventListener("close", () => {
  dialog.querySelector("iframe")?.remove();
  if (isUnfinished) loadResults();
});
document.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLButtonElement)) return;
  if (target.dataset.preset) writeControls(target.dataset.preset);
  if (target.id === "again") loadResults();
  if (target.id === "watch") openPlayer();
  if (target.id === "close") dialog.close();
});
document.addEventListener("input", ({ target }) => {
  // As published, each design has only its own check. The list shows that, and can change it again.
  if (target instanceof HTMLInputElement && target.id === "published-input" && target.checked) {
    /** @type {HTMLSelectElement} */ (getElement("check-input")).value = "own";
  }
  onChange();
});
document.addEventListener("submit", event => event.preventDefault());
addEventListener("hashchange", () => writeControls(location.hash.slice(1)));
writeControls(location.hash.slice(1) || (getElement("controls").dataset.start ?? ""));

export {};
