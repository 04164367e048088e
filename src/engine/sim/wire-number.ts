import type { Wire } from '../../protocol/ids.ts';

/** Wires by number, for what is kept in numbers. A new wire gets the next one; there is room for sixteen. */
const NUMBERS: Readonly<Record<Wire, number>> = {
  http: 0,
  etcd: 1,
  raft: 2,
  cri: 3,
  netlink: 4,
  syscall: 5,
  packet: 6,
  docker: 7,
  task: 8,
  exec: 9,
};
export const WIRES_MAX = 16;
export const WIRES = Object.keys(NUMBERS) as readonly Wire[];

/** Nearly all messages are on three wires, and comparing costs less than looking a name up. */
export function numberOfWire(wire: Wire): number {
  if (wire === 'raft') return NUMBERS.raft;
  return wire === 'http' ? NUMBERS.http : wire === 'etcd' ? NUMBERS.etcd : NUMBERS[wire];
}
