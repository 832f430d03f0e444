// Arranges the machines in one box for each group. Lengths are in pixels, so text is never scaled.
const kNodeHeight = 30;
const kRowHeight = 60;
const kBoxGap = 8;
const kRingNodesMax = 9;

// Returns the least size of a group's box. Servers form a ring, so that their links do not
// overlap. Clients, and groups for which a ring is too small or too wide, form a grid.
function measureBox(name, nodes, stageWidth, isOnlyGroup) {
  const nodeWidth = Math.max(44, ...nodes.map((node) => 18 + 8 * node.name.length));
  const cell = nodes[0].is_client ? nodeWidth + 16 : Math.max(nodeWidth + 24, 96);
  const ringWidth = cell * (nodes.length < 5 ? 2 : 3);
  const isRing = !nodes[0].is_client && nodes.length > 1 && nodes.length <= kRingNodesMax && ringWidth <= stageWidth;
  const columns = Math.max(1, Math.min(nodes.length, Math.floor(stageWidth / cell)));
  const rows = isRing && nodes.length > 2 ? Math.floor(nodes.length / 2) + 1 : Math.ceil(nodes.length / columns);
  const isLarge = isRing && isOnlyGroup;
  return { name, nodes, nodeWidth, cell, isRing, columns, rows,
    width: isLarge ? stageWidth : isRing ? ringWidth : columns * cell,
    height: Math.max(rows * kRowHeight + (isRing ? 44 : 16), isLarge && rows > 1 ? 300 : 0) };
}

// Returns the center of the box's node number `i`.
function placeInBox(box, i) {
  const { nodes, x, y, width, height, columns, rows } = box;
  if (!box.isRing || rows === 1) {
    return { x: x + width * (i % columns + 0.5) / columns, y: y + 2 + height / 2 + kRowHeight * (Math.floor(i / columns) - (rows - 1) / 2) };
  }
  const sines = nodes.map((_, j) => Math.sin(2 * Math.PI * j / nodes.length));
  const radius = Math.min((width - box.cell) / 2, Math.max(box.cell, 0.6 * height));
  const offset = Math.abs(sines[i]) < 0.01 ? 0 : Math.max(radius * Math.abs(sines[i]) / Math.max(...sines), box.cell / 2);
  return { x: x + width / 2 + Math.sign(sines[i]) * offset, isTop: i === 0,
    y: y + 52 + (height - 90) * Math.min(i, nodes.length - i) / (rows - 1) };
}

// Returns the boxes, the place of each machine by name, and the height of the stage. Each box goes
// into the first row that has space for it, and the rows are then stretched to `width`.
function layOut(nodes, width) {
  const groups = [...Map.groupBy(nodes.filter((node) => !node.is_client), (node) => node.group)];
  const clients = nodes.filter((node) => node.is_client);
  const boxes = [...groups, ...(clients.length ? [["clients", clients]] : [])]
    .map(([name, members]) => measureBox(name, members, width, groups.length === 1));
  const rows = [];
  const spare = (row) => row.reduce((rest, box) => rest - box.width - kBoxGap, width + kBoxGap);
  for (const box of boxes) {
    const row = rows.find((others) => spare([...others, box]) >= 0);
    if (row) row.push(box);
    else rows.push([box]);
  }
  let y = 0;
  for (const row of rows) {
    const [extra, height] = [spare(row) / row.length, Math.max(...row.map((box) => box.height))];
    let x = 0;
    for (const box of row) {
      Object.assign(box, { x, y, width: box.width + extra, height });
      x += box.width + kBoxGap;
    }
    y += height + kBoxGap;
  }
  const places = new Map(boxes.flatMap((box) => box.nodes.map((node, i) =>
    [node.name, { ...placeInBox(box, i), width: box.nodeWidth, ring: box.isRing && box }])));
  return { places, boxes, height: y };
}
