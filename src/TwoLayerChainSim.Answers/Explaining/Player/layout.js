// Places the nodes of an episode in the player's two views: the layers and the map.

const GREY = "#80808a"; // Readable on white, in the dark and on paper.
const SHARD_COLOURS = ["#0072B2", "#009E73", "#CC79A7", "#B8860B", "#8E6BE0"];
const CELLS_PER_VIEW = 16;
const BAND_HEIGHT = 104;
const PANEL_FOOTER = 40;

/**
 * Returns the global chain of each MEC node with its colour; undefined for a node without one.
 * @param {EpisodeData} data
 */
function assignShards(data) {
  /** @type {({ chain: Chain, index: number, colour: string } | undefined)[]} */
  const shards = Array.from({ length: data.cells });
  const globalChains = data.chains.filter(chain => chain.cell === null);
  for (const [index, chain] of globalChains.entries()) {
    const shard = { chain, index, colour: SHARD_COLOURS[index % SHARD_COLOURS.length] };
    for (const node of chain.nodes) shards[node] ??= shard;
  }
  return shards;
}

/**
 * Spreads points evenly over an ellipse: a few on its rim, and more in a sunflower pattern.
 * @param {number} count
 * @param {Point} centre
 * @param {Point} axes
 * @returns {{ points: Point[], spacing: number }}
 */
function fillEllipse(count, [x, y], [a, b]) {
  const isRing = count <= 10;
  const goldenAngle = Math.PI * (3 - Math.sqrt(5));
  const points = Array.from({ length: count }, (_, i) => {
    const angle = isRing ? (2 * Math.PI * (i + 0.5)) / count : i * goldenAngle;
    const reach = count === 1 ? 0 : isRing ? 1 : Math.sqrt((i + 0.5) / count);
    return /** @type {Point} */ ([x + a * reach * Math.sin(angle), y - b * reach * Math.cos(angle)]);
  });
  const ringSpacing = (a + b) * Math.sin(Math.PI / Math.max(2, count));
  return { points, spacing: isRing ? ringSpacing : 1.6 * Math.sqrt((a * b) / count) };
}

/**
 * Divides groups of cells into rows. A group starts a new row unless all of it fits into the current one.
 * @param {number[][]} groups
 * @param {(cell: number) => number} measure Returns the least width of a cell.
 * @param {number} width
 */
function breakRows(groups, measure, width) {
  /** @type {number[][]} */
  const rows = [];
  let used = Number.POSITIVE_INFINITY;
  for (const group of groups) {
    const needed = group.reduce((sum, cell) => sum + measure(cell), 0);
    if (used + needed > width) used = Number.POSITIVE_INFINITY;

    // The rows of a long group get similar lengths, because each row is stretched to the full width.
    const evenWidth = needed > width ? needed / Math.ceil(needed / width) : width;
    for (const cell of group) {
      if (used + measure(cell) > width || used >= evenWidth) {
        rows.push([]);
        used = 0;
      }
      rows[rows.length - 1].push(cell);
      used += measure(cell);
    }
  }
  return rows;
}

/**
 * Groups neighbouring cells of the same shard.
 * @param {number[]} cells
 * @param {ReturnType<typeof assignShards>} shards
 */
function groupByShard(cells, shards) {
  /** @type {number[][]} */
  const groups = [];
  for (const [i, cell] of cells.entries()) {
    if (i === 0 || shards[cell] !== shards[cells[i - 1]]) groups.push([]);
    groups[groups.length - 1].push(cell);
  }
  return groups;
}

/**
 * Puts the MEC nodes into a band for each global chain, and the devices of each cell into a panel below its node.
 * @param {EpisodeData} data
 * @param {number} width
 * @param {number} page Selects the cells, if there are more than one view shows.
 * @returns {Layout}
 */
function layOutLayers(data, width, page) {
  const shards = assignShards(data);
  const devices = shards.map(() => /** @type {number[]} */ ([]));
  for (const [device, cell] of data.homes.entries()) devices[cell].push(data.cells + device);
  const localChains = new Map(data.chains.map(chain => [chain.cell, chain]));
  const rank = (/** @type {number} */ cell) => shards[cell]?.index ?? data.cells;
  const cells = [...shards.keys()].slice(page * CELLS_PER_VIEW, (page + 1) * CELLS_PER_VIEW);
  const groups = groupByShard(
    cells.sort((a, b) => rank(a) - rank(b)),
    shards,
  );
  const measure = (/** @type {number} */ cell) =>
    Math.min(width, devices[cell].length ? Math.max(84, 34 * Math.sqrt(devices[cell].length)) : 28);

  /** @type {(Point | undefined)[]} */
  const places = [];
  /** @type {Layout} */
  const layout = { height: 0, locate: () => places, spacings: [], nodeRadius: 12, panels: [], captions: [] };
  for (const row of breakRows(groups, measure, width)) {
    const stretch = width / row.reduce((sum, cell) => sum + measure(cell), 0);
    const mostDevices = Math.max(...row.map(cell => devices[cell].length));
    const areaHeight = Math.min(280, Math.max(132, 56 * Math.sqrt(mostDevices)));
    const [bandTop, panelTop] = [layout.height, layout.height + BAND_HEIGHT + 16];
    let left = 0;
    for (const group of groupByShard(row, shards)) {
      const { chain, colour = GREY } = shards[group[0]] ?? {};
      const bandWidth = stretch * group.reduce((sum, cell) => sum + measure(cell), 0);
      const title = chain?.title ?? data.nodesTitle;
      layout.panels.push({ x: left + 2, y: bandTop, width: bandWidth - 4, height: BAND_HEIGHT, title, colour, chain });
      for (const cell of group) {
        const cellWidth = stretch * measure(cell);
        places[cell] = [left + cellWidth / 2, bandTop + 72];
        if (devices[cell].length) {
          const box = { x: left + 2, y: panelTop, width: cellWidth - 4, height: areaHeight + PANEL_FOOTER };
          const cellTitle = `${data.cellWord} ${data.cellNames[cell]}`;
          layout.panels.push({ ...box, title: cellTitle, colour, chain: localChains.get(cell), cell });
          const axes = /** @type {Point} */ ([Math.min(areaHeight, cellWidth / 2 - 19), areaHeight / 2 - 20]);
          const centre = /** @type {Point} */ ([left + cellWidth / 2, panelTop + areaHeight / 2 - 3]);
          const { points, spacing } = fillEllipse(devices[cell].length, centre, axes);
          for (const [i, node] of devices[cell].entries()) [places[node], layout.spacings[node]] = [points[i], spacing];
        }
        left += cellWidth;
      }
    }
    layout.height = mostDevices ? panelTop + areaHeight + PANEL_FOOTER + 24 : panelTop;
    if (mostDevices) layout.captions.push({ at: [10, layout.height - 12], text: data.cellsTitle });
  }
  return layout;
}

/**
 * Moves each point to the nearest free point of a grid, so that the devices of a hot spot do not cover each other.
 * @param {Point[]} points
 * @param {number} spacing
 * @returns {Point[]}
 */
function spreadOnGrid(points, spacing) {
  const taken = new Set();
  /** @type {Map<string, number>} The search from a grid point resumes where the last one ended. */
  const searched = new Map();
  return points.map(([x, y]) => {
    const home = [Math.round(x / spacing), Math.round(y / spacing)];
    for (let step = searched.get(String(home)) ?? 0; ; step++) {
      const [reach, angle] = [0.4 * Math.sqrt(step), 2.4 * step];
      const spot = [home[0] + Math.round(reach * Math.cos(angle)), home[1] + Math.round(reach * Math.sin(angle))];
      if (!taken.has(String(spot))) {
        taken.add(String(spot));
        searched.set(String(home), step);
        return [spot[0] * spacing, spot[1] * spacing];
      }
    }
  });
}

/**
 * Places the nodes by their positions. The map is stretched up to twofold to use the width.
 * @param {EpisodeData} data
 * @param {number} width
 * @param {number} [onlyCell] The cell to zoom to.
 * @returns {Layout}
 */
function layOutMap(data, width, onlyCell) {
  const cellOf = (/** @type {number} */ node) => (node < data.cells ? node : data.homes[node - data.cells]);
  const nodes = [...data.places[0].keys()].filter(node => onlyCell === undefined || cellOf(node) === onlyCell);
  const [[left, right], [bottom, top]] = [0, 1].map(axis =>
    data.places
      .flatMap(places => nodes.map(node => places[node][axis]))
      .reduce(([low, high], value) => [Math.min(low, value - 1), Math.max(high, value + 1)], [1e12, -1e12]),
  );
  const height = Math.min(width, 520);
  const margin = Math.min(70, width / 8);
  const fits = [(width - 2 * margin) / (right - left), (height - 2 * margin) / (top - bottom)];
  const scales = [Math.min(fits[0], 2 * fits[1]), Math.min(...fits)];
  /** @type {(metres: Point) => Point} */
  const project = ([x, y]) => [
    width / 2 + (x - (left + right) / 2) * scales[0],
    height / 2 - (y - (bottom + top) / 2) * scales[1],
  ];

  const spacing = Math.max(2, Math.min(32, Math.sqrt((width * height) / nodes.length) / 3.2));
  const starts = nodes.map(node => project(data.places[0][node]));
  const shifts = spreadOnGrid(starts, spacing).map(([x, y], i) => [x - starts[i][0], y - starts[i][1]]);
  return {
    height,
    spacings: data.places[0].map(() => spacing),
    nodeRadius: Math.max(3, Math.min(12, spacing / 2)),
    panels: [],
    captions: [],
    cellAxes: [data.radius * scales[0], data.radius * scales[1]],
    locate(share) {
      const leg = share * (data.places.length - 1);
      const [before, after] = [data.places[Math.floor(leg)], data.places[Math.ceil(leg)]];
      /** @type {(Point | undefined)[]} */
      const places = [];
      for (const [i, node] of nodes.entries()) {
        const [x, y] = project(interpolate(before[node], after[node], leg % 1));
        places[node] = [x + shifts[i][0], y + shifts[i][1]];
      }
      return places;
    },
  };
}

/** @type {(from: Point, to: Point, share: number) => Point} */
const interpolate = (from, to, share) => [from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])];
