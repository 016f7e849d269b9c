// Plays the episodes that EpisodePlayer.cs writes. All times are seconds since the start of the episode.
(player => {
  const activities = player.dataset.activities.split(" ");
  const GREY = "#80808a"; // Readable on white, in the dark and on paper.
  const COLOURS = {
    Training: "#009E73", Checking: "#8F9A00", D2D: "#CC79A7", Uplink: "#0072B2", Backbone: "#D55E00",
    Votes: "#8E6BE0", Blocks: "#E69F00", Downlink: "#3FA7DE", Waiting: GREY, Other: GREY,
  };
  const PLAY_SECONDS = 15; // What the longest episode takes on screen at normal speed.
  const MOST_MARKS = 400; // Per activity and frame; more would only cover each other.

  function element(tag, properties, ...children) {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...children);
    return made;
  }

  const button = (text, onclick) => element("button", { type: "button", onclick }, text);

  // Clears a canvas and returns a pen that draws in CSS pixels.
  function penOf(canvas) {
    const [width, height, ratio] = [canvas.clientWidth, canvas.clientHeight, devicePixelRatio];
    const pixels = [width, height].map(length => Math.round(length * ratio));
    if (canvas.width !== pixels[0] || canvas.height !== pixels[1]) [canvas.width, canvas.height] = pixels;
    const pen = canvas.getContext("2d");
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, width, height);
    pen.lineWidth = 1;
    return { pen, width, height };
  }

  function polygon(pen, [x, y], radius, corners, turn = 0) {
    pen.beginPath();
    for (let i = 0; i < corners; i++) {
      const angle = 2 * Math.PI * (i + turn) / corners;
      pen.lineTo(x + radius * Math.sin(angle), y - radius * Math.cos(angle));
    }
    pen.fill();
  }

  function arc(pen, [x, y], radius, share = 1) {
    pen.beginPath();
    pen.arc(x, y, radius, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
    pen.stroke();
  }

  const between = (from, to, share) => from.map((value, axis) => value + share * (to[axis] - value));

  function load(box) {
    const data = JSON.parse(box.dataset.episode);
    const seconds = ticks => data.seconds * (ticks / data.ticks);
    const lanes = activities.map(name => ({ name, events: [], busy: [], canvas: element("canvas") }));
    for (let i = 0, tick = 0; i < data.events.length; i += 5) {
      const [gap, length, activity, from, to] = data.events.slice(i, i + 5);
      const [begin, end] = [seconds(tick += gap), seconds(tick + length)];
      const { events, busy } = lanes[activity], last = busy.at(-1);
      events.push({ begin, end, from, to });
      if (last && begin <= last.end + data.seconds / 1000) last.end = Math.max(last.end, end);
      else busy.push({ begin, end });
    }
    const bounds = [0, 1].map(axis => data.places.flatMap(places => places.flatMap(
      (place, node) => node < data.cells ? [place[axis] - data.radius, place[axis] + data.radius] : [place[axis]]))
      .reduce(([low, high], value) => [Math.min(low, value), Math.max(high, value)], [Infinity, -Infinity]));
    const episode = {
      ...data, box, bounds,
      malicious: new Set(data.malicious),
      lanes: lanes.filter(lane => lane.events.length),
      path: data.path.map(([end, words]) => ({ end: seconds(end), words })),
      blocks: data.blocks.map(([at, node]) => ({ at: seconds(at), node })),
      map: element("canvas", { role: "img", ariaLabel: `Map of ${data.label}; the text below says what happens` }),
      caption: element("p", { className: "now" }),
    };
    const rows = episode.lanes.flatMap(lane => [element("span", {}, lane.name), lane.canvas]);
    box.querySelector("h3").after(episode.map, episode.caption, element("div", { className: "lanes" }, ...rows));
    return episode;
  }

  // Where the nodes are on the canvas now: the whole map, or the chosen cell with its devices.
  function project(episode, width, height) {
    const leg = Math.min(1, now / episode.seconds || 0) * (episode.places.length - 1);
    const metres = episode.places[Math.floor(leg)].map((place, node) => between(place, episode.places[Math.ceil(leg)][node], leg % 1));
    const cell = view.selectedIndex - 1;
    const near = cell >= 0 && cell < episode.cells && episode.places[0].filter(
      ([x, y]) => Math.hypot(x - metres[cell][0], y - metres[cell][1]) <= episode.radius);
    const [[left, right], [bottom, top]] = near
      ? [0, 1].map(axis => [Math.min(...near.map(at => at[axis])) - 20, Math.max(...near.map(at => at[axis])) + 20])
      : episode.bounds;
    const scale = 0.95 * Math.min(width / (right - left), height / (top - bottom));
    const places = metres.map(([x, y]) => [width / 2 + (x - (left + right) / 2) * scale, height / 2 - (y - (bottom + top) / 2) * scale]);
    return { places, scale };
  }

  // A transfer is a line with a moving dot, work at a node a ring that fills. Short events linger, or no frame would show them.
  function drawEvents(pen, lane, places) {
    const since = now - length() * speed.value / 150;
    const active = lane.events.filter(event => event.begin <= now && event.end >= since);
    pen.strokeStyle = pen.fillStyle = COLOURS[lane.name];
    for (let i = 0; i < active.length; i += Math.ceil(active.length / MOST_MARKS)) {
      const { begin, end, from, to } = active[i];
      const share = now >= end ? 1 : (now - begin) / (end - begin);
      if (places[from] && places[to]) {
        pen.lineWidth = 1;
        pen.beginPath();
        pen.moveTo(...places[from]);
        pen.lineTo(...places[to]);
        pen.stroke();
        polygon(pen, between(places[from], places[to], share), 3, 8);
      } else if (places[from] ?? places[to]) {
        pen.lineWidth = 2;
        arc(pen, places[from] ?? places[to], 8, Math.max(0.1, share));
      }
    }
  }

  function drawMap(episode) {
    const { pen, width, height } = penOf(episode.map);
    const { places, scale } = project(episode, width, height);
    const stations = places.slice(0, episode.cells);
    pen.strokeStyle = `${GREY}60`;
    for (const station of stations) arc(pen, station, episode.radius * scale);
    if (now < episode.seconds) episode.lanes.forEach(lane => drawEvents(pen, lane, places));
    Object.assign(pen, { fillStyle: GREY, font: "bold 13px sans-serif", textAlign: "center" });
    places.forEach((place, node) => polygon(
      pen, place, ...node < episode.cells ? [7, 4, 0.5] : episode.malicious.has(node) ? [4.5, 3] : [2.5, 8]));
    if (episode.radius * scale > 20) stations.forEach(([x, y], cell) => pen.fillText(cell, x, y + 22));
    pen.fillStyle = COLOURS.Blocks;
    for (const block of episode.blocks.filter(block => block.at <= now && places[block.node])) {
      polygon(pen, [places[block.node][0], places[block.node][1] - 13], 7, 4);
    }
  }

  function drawLane(lane) {
    const { pen, width, height } = penOf(lane.canvas), scale = (width - 2) / length();
    pen.fillStyle = `${GREY}20`;
    pen.fillRect(0, 2, width, height - 4);
    pen.fillStyle = COLOURS[lane.name];
    for (const { begin, end } of lane.busy) pen.fillRect(begin * scale, 2, Math.max(1, (end - begin) * scale), height - 4);
    pen.fillStyle = GREY;
    pen.fillRect(now * scale, 0, 2, height);
  }

  function show(time) {
    now = Math.min(time, length());
    slider.value = slider.max * now / length();
    slider.ariaValueText = clock.value = `${now.toFixed(length() < 100 ? 3 : 1)} s`;
    for (const episode of shown()) {
      drawMap(episode);
      episode.lanes.forEach(drawLane);
      const step = episode.path.find(step => step.end > now);
      episode.caption.textContent = now >= episode.seconds ? "Finished." : step ? `Critical path: ${step.words}.` : "";
    }
  }

  function pause() {
    cancelAnimationFrame(frame);
    [frame, toggle.textContent] = [0, "Play"];
  }

  function play() {
    let last;
    if (now >= length()) now = 0;
    toggle.textContent = "Pause";
    frame = requestAnimationFrame(function advance(time) {
      show(now + Math.min(0.25, (time - (last ?? time)) / 1000) * speed.value * length() / PLAY_SECONDS);
      last = time;
      if (now < length()) frame = requestAnimationFrame(advance);
      else pause();
    });
  }

  function seek(time) {
    pause();
    show(time);
  }

  let now = 0, frame = 0;
  const episodes = [...player.querySelectorAll(".episode")].map(load);
  const shown = () => episodes.filter(episode => !episode.box.hidden);
  const length = () => Math.max(1e-9, ...shown().map(episode => episode.seconds));

  // Stepping stops in the middle of each step of a critical path, where there is something to see.
  const stops = () => shown().flatMap(({ path }) => path.map((step, i) => (step.end + (path[i - 1]?.end ?? 0)) / 2)).sort((a, b) => a - b);
  const back = button("Back", () => seek(stops().findLast(stop => stop < now - length() / 200) ?? 0));
  const next = button("Step", () => seek(stops().find(stop => stop > now + length() / 200) ?? length()));
  const toggle = button("Play", () => frame ? pause() : play());
  const speed = element("select", { ariaLabel: "Speed" }, ...[0.02, 0.1, 0.5, 1, 4].map(
    value => element("option", { value, selected: value === 1 }, `${value}×`)));
  const view = element("select", { ariaLabel: "Zoom", onchange: () => show(now) }, new Option("Map"), ...Array.from(
    { length: Math.max(...episodes.map(episode => episode.cells)) },
    (_, cell) => new Option(`${episodes[0].cellWord} ${cell}`)));
  const slider = element("input", { type: "range", max: 1000, ariaLabel: "Time" });
  slider.oninput = () => seek(length() * (slider.value / slider.max));
  const clock = element("output", { ariaLive: "off" });
  const isAlone = player.closest(".autoplay");
  const choices = episodes.length <= 2 ? [] : episodes.map(({ label, box }, i) => {
    const choice = button(label, () => {
      choice.ariaPressed = !(box.hidden = !box.hidden);
      show(now);
    });
    choice.ariaPressed = !(box.hidden = i >= 2 && !isAlone);
    return choice;
  });
  player.querySelector(".episodes").before(
    element("div", { className: "curves" }, ...choices),
    element("div", { className: "controls" }, toggle, back, next, speed, view, slider, clock));

  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  reducedMotion.addEventListener("change", pause);
  addEventListener("beforeprint", pause);
  addEventListener("resize", () => show(now));
  show(0);
  if (isAlone && !reducedMotion.matches) play();
})(document.currentScript.parentElement);
