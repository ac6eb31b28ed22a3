// Places the nodes on a ring, the services inside it, and each node's clients outside it.

const MAP_WIDTH = 400;
const MAX_ROOMY_NODES = 9;
const CLIENT_RADIUS = 8;
const SERVICE_RADIUS = 25;

/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {radius: number}} Spot */

class ClusterLayout {
  /** @type {Map<number, Spot>} */
  #servers = new Map();
  /** @type {Map<number, Spot>} */
  #clients = new Map();

  /** @param {Run} run */
  constructor(run) {
    this.nodes = run.endpointsWith("node");
    this.services = run.endpointsWith("service");
    this.isRoomy = this.nodes.length <= MAX_ROOMY_NODES;

    const count = this.nodes.length;
    const ring = this.isRoomy ? 118 : 156;
    const radius = this.isRoomy ? 30 : Math.min(16, 2.7 * ring / count);
    this.nodes.forEach((node, position) => {
      const angle = 2 * Math.PI * position / count - (count <= 2 ? Math.PI : Math.PI / 2);
      const spot = { ...polar(count === 1 ? 0 : ring, angle), radius };
      const outside = count <= 2 ? { x: spot.x, y: -85 } : polar(this.isRoomy ? 188 : 191, angle);
      this.#servers.set(node, spot);
      this.#clients.set(node, { ...outside, radius: this.isRoomy ? CLIENT_RADIUS : CLIENT_RADIUS / 2 });
    });
    this.services.forEach((service, position) => {
      const x = 2.3 * SERVICE_RADIUS * (position - (this.services.length - 1) / 2);
      this.#servers.set(service, { x, y: count <= 2 ? 110 : 0, radius: SERVICE_RADIUS });
    });
  }

  get viewBox() {
    const spots = [...this.#servers.values(), ...this.#clients.values()];
    const margin = this.isRoomy ? 24 : 4;
    const top = Math.min(0, ...spots.map(spot => spot.y - spot.radius)) - margin;
    const bottom = Math.max(0, ...spots.map(spot => spot.y + spot.radius)) + margin;
    return `${-MAP_WIDTH / 2} ${top} ${MAP_WIDTH} ${bottom - top}`;
  }

  /**
   * Returns where an endpoint is. Clients come and go, so all that talk to the same node share one place.
   * @param {number} endpoint
   * @param {number} partner the other end of the message
   */
  spot(endpoint, partner = NONE) {
    return this.#servers.get(endpoint) ?? this.clientsOf(partner);
  }

  /** @param {number} node */
  clientsOf(node) {
    return this.#clients.get(node) ?? { x: MAP_WIDTH / 2, y: 0, radius: CLIENT_RADIUS };
  }
}

/**
 * @param {number} distance
 * @param {number} angle
 */
function polar(distance, angle) {
  return { x: distance * Math.cos(angle), y: distance * Math.sin(angle) };
}

/**
 * Returns a point on the way from one spot's edge to another's, and the direction there. Traffic keeps to the right.
 * @param {Spot} from
 * @param {Spot} to
 * @param {number} progress
 */
function pointBetween(from, to, progress) {
  const gap = 6;
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const length = Math.max(0, Math.hypot(to.x - from.x, to.y - from.y) - from.radius - to.radius - gap);
  const ahead = polar(from.radius + gap + progress * length, angle);
  const aside = polar(gap, angle + Math.PI / 2);
  return { x: from.x + ahead.x + aside.x, y: from.y + ahead.y + aside.y, degrees: angle * 180 / Math.PI };
}
