// The diagram's vertical layout: a horizontal lane for each endpoint.

const LANES_TOP = 40;
const LANES_TARGET_HEIGHT = 330;
const MIN_LANE_HEIGHT = 16;
const MAX_LANE_HEIGHT = 64;
const MAX_CLIENT_LANES = 8;
const MAX_CLIENT_LANES_WITHOUT_NODES = 24;

/**
 * Only endpoints that have shown events get a lane. The clients that only set nodes up share one lane, and so do the
 * other clients if there are many.
 */
class Lanes {
  constructor(run, shown) {
    const isUsed = new Uint8Array(run.endpoints.length);
    for (const index of shown) {
      const message = run.messageOf(index);
      if (message) {
        isUsed[message.from] = 1;
        isUsed[message.to] = 1;
      } else if (run.events[index].endpoint !== NONE) {
        isUsed[run.events[index].endpoint] = 1;
      }
    }
    const clients = run.endpointsWith("client").filter(endpoint => isUsed[endpoint]);
    const hasOperations = new Set(run.operations.map(operation => run.events[operation.invoked].endpoint));
    const setUpClients = clients.filter(client => !hasOperations.has(client));
    const servers = run.endpointsWith("node", "service").filter(endpoint => isUsed[endpoint]);
    const groups = [
      setUpClients,
      ...groupClients(clients.filter(client => hasOperations.has(client)), servers.length > 0),
      ...servers.map(server => [server]),
    ].filter(group => group.length > 0);
    const sharedLabel = group => group === setUpClients ? "setup" : "clients";

    this.laneHeight = clamp(LANES_TARGET_HEIGHT / Math.max(1, groups.length), MIN_LANE_HEIGHT, MAX_LANE_HEIGHT);
    this.height = Math.round(LANES_TOP + this.laneHeight * Math.max(1, groups.length) + 6);
    this.all = groups.map((endpoints, position) => ({
      endpoints,
      label: endpoints.length === 1 ? run.name(endpoints[0]) : sharedLabel(endpoints),
      isClient: run.endpoints[endpoints[0]].role === "client",
      y: Math.round(LANES_TOP + this.laneHeight * (position + 0.5)) + 0.5,
    }));
    /** By endpoint: the position of its lane. */
    this.positions = new Int32Array(run.endpoints.length).fill(NONE);
    groups.forEach((endpoints, position) => {
      for (const endpoint of endpoints) {
        this.positions[endpoint] = position;
      }
    });
  }

  /** Returns NaN for an endpoint without a lane, and a canvas draws nothing there. */
  y(endpoint) {
    return this.all[this.positions[endpoint]]?.y ?? NaN;
  }
}

function groupClients(clients, hasServers) {
  if (hasServers && clients.length > MAX_CLIENT_LANES) {
    return [clients];
  }
  const groups = Array.from({ length: Math.min(clients.length, MAX_CLIENT_LANES_WITHOUT_NODES) }, () => []);
  clients.forEach((client, position) => groups[position % groups.length].push(client));
  return groups;
}
