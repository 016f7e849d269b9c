// The types of the player's scripts. Nodes are numbered as in the ledgers: MEC nodes first, then devices.

type Point = [x: number, y: number];

type MarkKind = "None" | "Malfunctioning" | "Malicious" | "Down" | "Rejected" | "Excluded" | "OnProbation";

interface Chain {
  /** The heading of a global chain; null for a local one. */
  title: string | null;
  /** The cell of a local chain; null for a global one. */
  cell: number | null;
  /** The MEC nodes of a global chain. */
  nodes: number[];
  votes: [begin: number, end: number][];
  /** A lost block has the number 0, and a block of an earlier episode the tick -1. */
  blocks: [tick: number, number: number][];
}

/** One episode as PlayerData.cs writes it. Its times are ticks, of which the episode has `ticks`. */
interface EpisodeData {
  label: string;
  seconds: number;
  ticks: number;
  cells: number;
  cellWord: string;
  /** The number of each cell, with the name of its site if it has one. */
  cellNames: string[];
  nodesTitle: string;
  cellsTitle: string;
  /** The radius of a cell in metres. */
  radius: number;
  /** The position in metres of each node, at evenly spaced times. */
  places: Point[][];
  /** The cell of each device. */
  homes: number[];
  malicious: number[];
  chains: Chain[];
  marks: [tick: number, node: number, kind: MarkKind][];
  reputations: [tick: number, node: number, value: string][];
  path: [end: number, words: string][];
  /** Five numbers per event: the ticks since the previous start, its duration, activity, source and target. */
  events: number[];
}

interface Span {
  begin: number;
  end: number;
}

/** The events of one activity, and the periods in which any of them runs. */
interface Lane {
  name: string;
  events: (Span & { from: number; to: number })[];
  busy: Span[];
  canvas: HTMLCanvasElement;
}

/** A sentence of the narration. */
interface Line {
  tick: number;
  /** The nodes to highlight. */
  nodes: number[];
  item: HTMLElement;
}

/** A rectangle around the MEC nodes of a global chain, or around the devices of a cell. */
interface Panel {
  x: number;
  y: number;
  width: number;
  height: number;
  title: string;
  colour: string;
  chain?: Chain;
  /** The MEC node of a cell's panel. */
  cell?: number;
}

/** Where one view of an episode draws what, in CSS pixels. */
interface Layout {
  height: number;
  /** Returns the place of each node when a share of the episode has passed; undefined outside the view. */
  locate: (share: number) => (Point | undefined)[];
  /** The distance between neighbouring devices, by node. */
  spacings: number[];
  nodeRadius: number;
  panels: Panel[];
  captions: { at: Point; text: string }[];
  /** The half axes of a cell on a map. */
  cellAxes?: Point;
}

interface Episode {
  data: EpisodeData;
  box: HTMLElement;
  scene: HTMLCanvasElement;
  caption: HTMLElement;
  lanes: Lane[];
  lines: Line[];
  current?: Line;
  /** The layout, and the view and width for which it was made. */
  cached?: { key: string; layout: Layout };
}

interface NodeLook {
  number: number;
  radius: number;
  mark: MarkKind;
}

interface Palette {
  ink: string;
  page: string;
  alarm: string;
}
