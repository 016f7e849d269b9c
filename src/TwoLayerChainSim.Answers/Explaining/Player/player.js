// Plays the episodes that EpisodePlayer.cs writes: the controls, the narration and the timelines.
// The clock counts seconds since the start of the episodes, because their ticks differ in length.

const PLAY_SECONDS = 30; // What the longest episode takes on screen at normal speed.
const player = /** @type {HTMLElement} */ (document.currentScript?.parentElement);

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function createElement(tag, properties, ...children) {
  const element = document.createElement(tag);
  Object.assign(element, properties);
  element.append(...children);
  return element;
}

/** @type {(text: string, onclick: () => void) => HTMLButtonElement} */
const createButton = (text, onclick) => createElement("button", { type: "button", onclick }, text);

/** @type {(parent: Element, selector: string) => HTMLElement[]} */
const findAll = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** @param {EpisodeData} data */
function decodeLanes(data) {
  /** @type {Lane[]} */
  const lanes = String(player.dataset.activities)
    .split(" ")
    .map(name => ({ name, events: [], busy: [], canvas: createElement("canvas") }));
  for (let i = 0, begin = 0; i < data.events.length; i += 5) {
    const [gap, length, activity, from, to] = data.events.slice(i, i + 5);
    begin += gap;
    const end = begin + length;
    const { events, busy } = lanes[activity];
    const last = busy.at(-1);
    events.push({ begin, end, from, to });
    if (last && begin <= last.end + data.ticks / 1000) last.end = Math.max(last.end, end);
    else busy.push({ begin, end });
  }
  return lanes.filter(lane => lane.events.length);
}

/**
 * @param {HTMLElement} box
 * @returns {Episode}
 */
function loadEpisode(box) {
  /** @type {EpisodeData} */
  const data = JSON.parse(String(box.dataset.episode));
  const items = findAll(box, ".steps [data-tick]").sort((a, b) => Number(a.dataset.order) - Number(b.dataset.order));
  const episode = {
    data,
    box,
    lanes: decodeLanes(data),
    lines: items.map(item => ({
      item,
      tick: Number(item.dataset.tick),
      nodes: item.dataset.nodes?.match(/\d+/g)?.map(Number) ?? [],
    })),
    scene: createElement("canvas", { role: "img", ariaLabel: `${data.label}; the steps below say what happens` }),
    caption: createElement("p", { className: "now" }),
  };
  box.querySelector("h3")?.after(episode.caption, episode.scene);
  for (const { name, canvas } of episode.lanes) {
    box.querySelector(".lanes")?.append(createElement("span", {}, name.replace(/(?<=.)Votes/, " votes")), canvas);
  }
  for (const story of findAll(box, ".story")) story.toggleAttribute("open", isAlone);
  for (const line of episode.lines) line.item.onclick = () => seekLine({ episode, line });
  episode.scene.onmousemove = event => showReason(episode, [event.offsetX, event.offsetY]);
  return episode;
}

/**
 * Makes the table's row of the node under the pointer the tooltip of the scene.
 * @param {Episode} episode
 * @param {Point} pointer
 */
function showReason(episode, [x, y]) {
  const places = getLayout(episode).locate(Math.min(1, toTick(episode, now) / episode.data.ticks));
  const node = places.findIndex(place => place && Math.hypot(place[0] - x, place[1] - y) < 12);
  const cells = findAll(episode.box, `[data-node="${node}"] td`);
  episode.scene.title = cells.map(cell => cell.textContent).join("\n");
}

/** @type {(episode: Episode, seconds: number) => number} */
const toTick = ({ data }, seconds) => Math.round((seconds / (data.seconds || 1e-9)) * data.ticks);

/** @type {(episode: Episode, tick: number) => number} */
const toSeconds = ({ data }, tick) => data.seconds * (tick / data.ticks);

/** @param {Episode} episode */
function getLayout(episode) {
  const { data, scene } = episode;
  const key = `${view.value} ${scene.clientWidth}`;
  if (episode.cached?.key !== key) {
    const [kind, number] = view.value.split(" ");
    const cell = kind === "cell" && Number(number) < data.cells ? Number(number) : undefined;
    const layout =
      kind === "layers"
        ? layOutLayers(data, scene.clientWidth, Number(number))
        : layOutMap(data, scene.clientWidth, cell);
    scene.style.height = `${layout.height}px`;
    episode.cached = { key, layout };
  }
  return episode.cached.layout;
}

/**
 * @param {Episode} episode
 * @param {Lane} lane
 */
function drawLane(episode, { name, busy, canvas }) {
  const pen = createPen(canvas);
  const [width, height] = [canvas.clientWidth, canvas.clientHeight];
  const scale = (width - 2) / measureLongest();
  pen.fillStyle = `${GREY}20`;
  pen.fillRect(0, 2, width, height - 4);
  pen.fillStyle = ACTIVITY_COLOURS[name];
  for (const { begin, end } of busy) {
    pen.fillRect(
      scale * toSeconds(episode, begin),
      2,
      Math.max(1, scale * toSeconds(episode, end - begin)),
      height - 4,
    );
  }
  pen.fillStyle = GREY;
  pen.fillRect(scale * now, 0, 2, height);
}

/**
 * Highlights the current line and repeats it above the scene.
 * @param {Episode} episode
 */
function narrate(episode) {
  const { lines, caption } = episode;
  const tick = toTick(episode, now);
  const current = chosen?.episode === episode ? chosen.line : lines.findLast(line => line.tick <= tick);
  if (!current || current === episode.current) return;

  episode.current = current;
  const index = lines.indexOf(current);
  for (const [i, { item }] of lines.entries()) {
    item.ariaCurrent = String(i === index);
    item.classList.toggle("ahead", i > index);
  }
  const list = /** @type {HTMLElement} */ (current.item.parentElement);
  list.scrollTop = current.item.offsetTop - list.clientHeight / 2;
  const step = createElement("b", {}, `Step ${list.previousElementSibling?.textContent}`);
  caption.replaceChildren(step, String(current.item.textContent));
  caption.classList.toggle("trouble", current.item.classList.contains("trouble"));
}

/** @param {number} time */
function show(time) {
  const length = measureLongest();
  now = Math.min(time, length);
  slider.value = String((Number(slider.max) * now) / length);
  slider.ariaValueText = clock.value = `${now.toFixed(length < 100 ? 3 : 1)} s`;
  const lingering = (length * Number(speed.value)) / 150;
  for (const episode of listShown()) {
    const tick = toTick(episode, now);
    narrate(episode);
    drawScene(episode, getLayout(episode), { begin: toTick(episode, now - lingering), end: tick });
    for (const lane of episode.lanes) drawLane(episode, lane);
    const words = episode.data.path.find(([end]) => end > tick)?.[1];
    findAll(episode.box, ".waiting")[0].textContent = words ? `Until ${words}.` : "Nothing.";
  }
}

function pause() {
  cancelAnimationFrame(frame);
  [frame, toggle.textContent] = [0, "Play"];
}

function play() {
  /** @type {number | undefined} */
  let last;
  if (now >= measureLongest()) now = 0;
  [chosen, toggle.textContent] = [undefined, "Pause"];
  frame = requestAnimationFrame(function advance(time) {
    const elapsed = Math.min(0.25, (time - (last ?? time)) / 1000);
    show(now + (elapsed * Number(speed.value) * measureLongest()) / PLAY_SECONDS);
    last = time;
    if (now < measureLongest()) frame = requestAnimationFrame(advance);
    else pause();
  });
}

/** @param {{ episode: Episode, line: Line }} stop */
function seekLine(stop) {
  pause();
  chosen = stop;
  show(toSeconds(stop.episode, stop.line.tick));
}

/**
 * Goes to the next or the previous line of any shown episode. The first line follows the last.
 * @param {1 | -1} direction
 */
function step(direction) {
  const stops = listShown()
    .flatMap(episode => episode.lines.map(line => ({ episode, line, at: toSeconds(episode, line.tick) })))
    .sort((a, b) => a.at - b.at);
  const index = stops.findLastIndex(stop => (chosen ? stop.line === chosen.line : stop.at <= now));
  const stop = stops[Math.max(0, index + direction) % stops.length];
  if (stop) seekLine(stop);
}

/** Lists the views: the layers of up to CELLS_PER_VIEW cells each, the map, and the map of each cell. */
function listViews() {
  const cells = Math.max(...episodes.map(episode => episode.data.cells));
  const pages = Array.from({ length: Math.ceil(cells / CELLS_PER_VIEW) }, (_, page) => {
    const range = `${page * CELLS_PER_VIEW}–${Math.min(cells, (page + 1) * CELLS_PER_VIEW) - 1}`;
    return new Option(cells > CELLS_PER_VIEW ? `Layers ${range}` : "Layers", `layers ${page}`);
  });
  const { cellWord, cellNames } = episodes[0].data;
  const nameCell = (/** @type {number} */ cell) => `${cellWord} ${cellNames[cell] ?? cell}`;
  const zooms = Array.from({ length: cells }, (_, cell) => new Option(nameCell(cell), `cell ${cell}`));
  return [...pages, new Option("Map", "map"), ...zooms];
}

/**
 * Creates the button that shows or hides an episode.
 * @param {Episode} episode
 * @param {number} index
 */
function createChoice({ data, box }, index) {
  const choice = createButton(data.label, () => {
    setShown(Boolean(box.hidden));
    chosen = undefined;
    show(now);
  });
  const setShown = (/** @type {boolean} */ isShown) => {
    [box.hidden, choice.ariaPressed] = [!isShown, String(isShown)];
  };
  setShown(index < 2 || isAlone);
  return choice;
}

let now = 0;
let frame = 0;
// Several lines can have the same time, so the time alone does not tell where stepping has stopped.
/** @type {{ episode: Episode, line: Line } | undefined} */
let chosen;
const isAlone = player.closest(".autoplay") !== null;
const episodes = findAll(player, ".episode").map(loadEpisode);
const listShown = () => episodes.filter(episode => !episode.box.hidden);
const measureLongest = () => Math.max(1e-9, ...listShown().map(episode => episode.data.seconds));

const toggle = createButton("Play", () => (frame ? pause() : play()));
const speeds = [0.02, 0.1, 0.5, 1, 4].map(value => new Option(`${value}×`, String(value)));
const speed = createElement("select", { ariaLabel: "Speed" }, ...speeds);
speed.value = "1";
const view = createElement("select", { ariaLabel: "View", onchange: () => show(now) }, ...listViews());
const clock = createElement("output", { ariaLive: "off" });
const slider = createElement("input", { type: "range", max: "1000", ariaLabel: "Time" });
slider.oninput = () => {
  pause();
  chosen = undefined;
  show((measureLongest() * Number(slider.value)) / Number(slider.max));
};
const [back, next] = [createButton("Back", () => step(-1)), createButton("Step", () => step(1))];
findAll(player, ".episodes")[0].before(
  createElement("div", { className: "curves" }, ...(episodes.length > 2 ? episodes.map(createChoice) : [])),
  createElement("div", { className: "controls" }, toggle, back, next, speed, view, slider, clock),
);

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
reducedMotion.addEventListener("change", pause);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => show(now));
addEventListener("beforeprint", () => {
  pause();
  show(now);
});
addEventListener("resize", () => show(now));
if (episodes[0].lines.length) chosen = { episode: episodes[0], line: episodes[0].lines[0] };
show(0);
if (isAlone && !reducedMotion.matches) play();
