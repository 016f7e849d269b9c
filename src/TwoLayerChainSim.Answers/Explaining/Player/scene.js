// Draws one moment of an episode: its chains, its nodes with their marks, and the transfers between them.

/** @type {Record<string, string>} */
const ACTIVITY_COLOURS = {
  Training: "#009E73",
  Checking: "#8F9A00",
  D2D: "#CC79A7",
  Uplink: "#0072B2",
  Backbone: "#D55E00",
  Votes: "#8E6BE0",
  LocalVotes: "#8E6BE0",
  GlobalVotes: "#B0307A",
  Blocks: "#E69F00",
  Downlink: "#3FA7DE",
  Waiting: GREY,
  Other: GREY,
};
const MAX_DRAWN_EVENTS = 400; // Per activity and frame; more would only cover each other.
const LABEL_SPACING = 19; // The least distance between devices at which each shows its number.
const REPUTATION_SPACING = 30;

/**
 * Clears a canvas and returns a pen that draws in CSS pixels.
 * @param {HTMLCanvasElement} canvas
 */
function createPen(canvas) {
  const [width, height, ratio] = [canvas.clientWidth, canvas.clientHeight, devicePixelRatio];
  const pixels = [width, height].map(length => Math.round(length * ratio));
  if (canvas.width !== pixels[0] || canvas.height !== pixels[1]) [canvas.width, canvas.height] = pixels;
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.clearRect(0, 0, width, height);
  return pen;
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {string} text
 * @param {Point} at
 * @param {string} colour
 * @param {{ font?: string, align?: CanvasTextAlign, maxWidth?: number }} [style]
 */
function drawText(pen, text, [x, y], colour, { font = "bold 12px", align = "center", maxWidth } = {}) {
  Object.assign(pen, { fillStyle: colour, font: `${font} sans-serif`, textAlign: align, textBaseline: "middle" });
  pen.fillText(text, x, y, maxWidth);
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {string} colour
 * @param {number} [lineWidth]
 * @param {number[]} [dashes]
 */
function strokePath(pen, colour, lineWidth = 1, dashes = []) {
  Object.assign(pen, { strokeStyle: colour, lineWidth });
  pen.setLineDash(dashes);
  pen.stroke();
}

/**
 * Draws the latest blocks that fit into a width. Those of this episode are filled.
 * @param {CanvasRenderingContext2D} pen
 * @param {Panel} panel
 * @param {Point} at
 * @param {number} tick
 * @param {Palette} palette
 */
function drawBlocks(pen, panel, [left, y], tick, palette) {
  const blocks = (panel.chain?.blocks ?? []).filter(([at]) => at <= tick);
  const digits = Math.max(0, ...blocks.slice(-8).map(([, number]) => String(number).length));
  const size = Math.max(18, 4 + 7 * digits);
  const shown = blocks.slice(-Math.max(1, Math.min(8, Math.floor((panel.width - 8) / (size + 6)))));
  for (const [i, [at, number]] of shown.entries()) {
    const x = left + i * (size + 6);
    const colour = number ? panel.colour : palette.alarm;
    const isNew = number > 0 && at >= 0;
    pen.beginPath();
    pen.rect(x, y - 8, size, 16);
    pen.fillStyle = isNew ? colour : palette.page;
    pen.fill();
    pen.moveTo(x - (i ? 6 : 0), y);
    pen.lineTo(x, y);
    strokePath(pen, colour, 1.5, number ? [] : [3, 2]);
    drawText(pen, String(number || "✕"), [x + size / 2, y + 1], isNew ? "#fff" : palette.ink, { font: "11px" });
  }
}

/**
 * Draws a global chain's band or a cell's panel. Its frame is bold while its chain votes.
 * @param {CanvasRenderingContext2D} pen
 * @param {Panel} panel
 * @param {number} tick
 * @param {Palette} palette
 */
function drawPanel(pen, panel, tick, palette) {
  const { x, y, width, height, colour } = panel;
  const isCell = panel.cell !== undefined;
  const isVoting = panel.chain?.votes.some(([begin, end]) => begin <= tick && tick < end);
  pen.beginPath();
  pen.roundRect(x, y + 1, width, height - 2, 8);
  pen.fillStyle = `${colour}${isCell ? "0c" : "24"}`;
  pen.fill();
  if (isCell) {
    pen.moveTo(x + width / 2, y);
    pen.lineTo(x + width / 2, y - 36);
  }
  strokePath(pen, colour, isVoting ? 3 : 1);
  const titleY = isCell ? y + height - 32 : y + 15;
  const title = isVoting ? `${panel.title} votes` : panel.title;
  drawText(pen, title, [x + 8, titleY], palette.ink, { align: "left", maxWidth: width - 12 });
  drawBlocks(pen, panel, [x + 8, titleY + 18], tick, palette);
}

/**
 * Draws a transfer as a line with a moving dot, and work at a node as a ring that fills.
 * @param {CanvasRenderingContext2D} pen
 * @param {Lane} lane
 * @param {(Point | undefined)[]} places
 * @param {Span} window Short events linger for this period, or no frame would show them.
 * @param {(node: number) => number} measure Returns the radius of a node.
 */
function drawEvents(pen, lane, places, window, measure) {
  const active = lane.events.filter(event => event.begin <= window.end && event.end >= window.begin);
  const colour = ACTIVITY_COLOURS[lane.name];
  for (let i = 0; i < active.length; i += Math.ceil(active.length / MAX_DRAWN_EVENTS)) {
    const { begin, end, from, to } = active[i];
    const share = window.end >= end ? 1 : (window.end - begin) / (end - begin);
    const [source, target] = [places[from], places[to]];
    pen.beginPath();
    if (source && target) {
      // Nodes of one row would hide a straight line between them.
      const [middleX, middleY] = interpolate(source, target, 0.5);
      const bow = source[1] === target[1] ? Math.min(70, Math.abs(source[0] - target[0]) / 4) : 0;
      const control = /** @type {Point} */ ([middleX, middleY - bow]);
      pen.moveTo(...source);
      pen.quadraticCurveTo(...control, ...target);
      strokePath(pen, colour);
      pen.beginPath();
      const dot = interpolate(interpolate(source, control, share), interpolate(control, target, share), share);
      pen.arc(...dot, 3.5, 0, 2 * Math.PI);
      pen.fillStyle = colour;
      pen.fill();
    } else if (source && to < 0) {
      pen.arc(...source, measure(from) + 4, -Math.PI / 2, (2 * Math.max(0.1, share) - 0.5) * Math.PI);
      strokePath(pen, colour, 2);
    }
  }
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Point} at
 * @param {NodeLook & { colour: string }} node
 * @param {Palette} palette
 */
function drawMecNode(pen, [x, y], { number, radius, colour, mark }, palette) {
  pen.beginPath();
  pen.rect(x - radius, y - radius, 2 * radius, 2 * radius);
  pen.fillStyle = mark === "None" ? colour : palette.page;
  pen.fill();
  if (mark !== "None") strokePath(pen, palette.alarm, 3, mark === "Down" ? [3, 2] : []);
  if (radius < 8) return;
  drawText(pen, String(number), [x, y + 1], mark === "None" ? "#fff" : palette.alarm, { maxWidth: 2 * radius });
  if (mark !== "None") drawText(pen, mark.toLowerCase(), [x, y - radius - 8], palette.alarm, { font: "bold 10px" });
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Point} at
 * @param {NodeLook & { spacing: number, isMalicious: boolean, reputation?: string }} device
 * @param {Palette} palette
 */
function drawDevice(pen, [x, y], { number, radius, spacing, isMalicious, mark, reputation }, palette) {
  const isOut = mark === "Excluded" || mark === "OnProbation";
  pen.beginPath();
  if (isMalicious) {
    pen.moveTo(x, y - 1.9 * radius);
    pen.lineTo(x + 1.5 * radius, y + 0.85 * radius);
    pen.lineTo(x - 1.5 * radius, y + 0.85 * radius);
    pen.closePath();
  } else {
    pen.arc(x, y, radius, 0, 2 * Math.PI);
  }
  pen.fillStyle = isOut ? palette.page : isMalicious ? palette.ink : "#6b6b75";
  pen.fill();
  if (mark !== "None") strokePath(pen, palette.alarm, Math.min(1.5, radius / 2), mark === "Excluded" ? [3, 2] : []);
  if (spacing < LABEL_SPACING) return;

  const textColour = isOut ? palette.ink : isMalicious ? palette.page : "#fff";
  drawText(pen, String(number), [x, y + 1], textColour, { font: "10px", maxWidth: 1.6 * radius });
  if (mark === "Rejected") drawText(pen, "✕", [x + radius + 2, y - radius], palette.alarm, { font: "bold 15px" });
  if (reputation && (spacing >= REPUTATION_SPACING || isOut)) {
    drawText(pen, reputation, [x, y + radius + 7], isOut ? palette.alarm : palette.ink, { font: "10px" });
  }
}

/**
 * Returns the latest value of each node.
 * @template T
 * @param {[tick: number, node: number, value: T][]} changes In order of time.
 * @param {number} tick
 */
function findLatest(changes, tick) {
  return new Map(changes.filter(([at]) => at <= tick).map(([, node, value]) => [node, value]));
}

/**
 * @param {Episode} episode
 * @param {Layout} layout
 * @param {Span} window The ticks whose events are drawn; it ends now.
 */
function drawScene({ data, scene, lanes, current }, layout, window) {
  const tick = window.end;
  const pen = createPen(scene);
  const style = getComputedStyle(scene);
  const [ink, page, alarm] = ["--ink", "--page", "--alarm"].map(name => style.getPropertyValue(name));
  const palette = { ink, page, alarm };
  const places = layout.locate(Math.min(1, tick / data.ticks));
  const shards = assignShards(data);
  const measure = (/** @type {number} */ node) =>
    node < data.cells ? layout.nodeRadius : Math.max(1, Math.min(9, 0.42 * layout.spacings[node]));

  for (const panel of layout.panels) drawPanel(pen, panel, tick, palette);
  for (const { at, text } of layout.captions) drawText(pen, text, at, ink, { align: "left" });
  for (const [cell, place] of places.slice(0, data.cells).entries()) {
    if (!place || !layout.cellAxes) continue;
    pen.beginPath();
    pen.ellipse(...place, ...layout.cellAxes, 0, 0, 2 * Math.PI);
    strokePath(pen, `${shards[cell]?.colour ?? GREY}80`);
  }
  for (const node of current?.nodes ?? []) {
    if (!places[node]) continue;
    pen.beginPath();
    pen.arc(...places[node], 2.4 * measure(node), 0, 2 * Math.PI);
    pen.fillStyle = "#F0C80070";
    pen.fill();
  }
  if (tick < data.ticks) for (const lane of lanes) drawEvents(pen, lane, places, window, measure);

  const [marks, reputations] = [findLatest(data.marks, tick), findLatest(data.reputations, tick)];
  const malicious = new Set(data.malicious);
  for (const [node, place] of places.entries()) {
    if (!place) continue;
    const common = { radius: measure(node), mark: marks.get(node) ?? "None" };
    if (node < data.cells) {
      drawMecNode(pen, place, { ...common, number: node, colour: shards[node]?.colour ?? GREY }, palette);
    } else {
      const device = { number: node - data.cells, spacing: layout.spacings[node], isMalicious: malicious.has(node) };
      drawDevice(pen, place, { ...common, ...device, reputation: reputations.get(node) }, palette);
    }
  }
}
