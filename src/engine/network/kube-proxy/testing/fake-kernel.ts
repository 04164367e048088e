/**
 * A node's kernel without a network, for tests of kube-proxy: it answers on netlink and records the requests.
 */
import type { Part } from '../../../sim/part.ts';
import type { IpvsRequest } from '../../../wires/ipvs.ts';
import { RULES_FLUSHED_TIMER, type RuleAnswer, type RuleRequest } from '../../../wires/netlink.ts';
import { answerIptables, createIptables, type Iptables } from '../../node-kernel/iptables/iptables.ts';
import { answerIpvs } from '../../node-kernel/ipvs/requests.ts';
import { type Ipvs, NO_IPVS } from '../../node-kernel/ipvs/servers.ts';
import { type NftRules, NO_RULES } from '../../node-kernel/nftables/rules.ts';
import { runNft } from '../../node-kernel/nftables/transaction.ts';

interface Tables {
  readonly rules: Iptables;
  readonly nft: NftRules;
  readonly ipvs: Ipvs;
}

function answerOf(
  tables: Tables,
  request: RuleRequest | IpvsRequest,
  nowUs: number,
): Tables & { readonly answer: RuleAnswer } {
  switch (request.kind) {
    case 'nft': {
      const { rules: nft, answer } = runNft(tables.nft, request.lines, nowUs);
      return { ...tables, nft, answer };
    }
    case 'ipvs':
    case 'ipset':
    case 'link':
    case 'batch':
      return { ...tables, ...answerIpvs(tables.ipvs, request) };
    default:
      return { ...tables, ...answerIptables(tables.rules, request) };
  }
}

export interface FakeKernelState extends Tables {
  /** Every request with the instant at which it came. */
  readonly log: readonly { readonly atUs: number; readonly request: RuleRequest | IpvsRequest }[];
}

/** `refuses`: instants between which it refuses everything. */
export function fakeKernel(
  id: string,
  refuses: readonly [fromUs: number, toUs: number] = [0, 0],
): Part<FakeKernelState> {
  return {
    id,
    kind: 'node-kernel',
    title: id,
    machine: '',
    start: () => ({ rules: createIptables(), nft: NO_RULES, ipvs: NO_IPVS, log: [] }),
    handle: (state, delivery, context) => {
      // A timer is somebody who flushes table mangle.
      if (delivery.kind === 'timer') {
        context.stir('kube-proxy/a', `${RULES_FLUSHED_TIMER}ipv4`, '');
        const arguments_ = ['-X', 'KUBE-PROXY-CANARY', '-t', 'mangle'];
        const flushed = answerIptables(state.rules, {
          kind: 'iptables',
          family: 'ipv4',
          arguments: arguments_,
        });
        return { ...state, rules: flushed.rules };
      }
      if (delivery.kind !== 'message') return state;
      const { nowUs } = context;
      const request = delivery.body as RuleRequest | IpvsRequest;
      const isRefused = nowUs >= refuses[0] && nowUs < refuses[1];
      const { answer, ...next } = isRefused
        ? { ...state, answer: { ok: false, message: 'Resource temporarily unavailable' } as const }
        : answerOf(state, request, nowUs);
      context.send({
        to: delivery.from,
        wire: 'netlink',
        verb: answer.ok ? 'ok' : 'refused',
        label: '',
        body: answer,
        role: 'answer',
        exchange: delivery.exchange,
      });
      return { ...next, log: [...state.log, { atUs: nowUs, request }] };
    },
    survive: () => undefined,
    viewState: () => {
      throw new Error('the toy has no face');
    },
  };
}
