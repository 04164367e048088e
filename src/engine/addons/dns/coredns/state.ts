/** What the part keeps. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { AnsweredQuestion } from '../../../../protocol/addons/dns.ts';
import type { PartId, PartKind } from '../../../../protocol/ids.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import type { ProcessIo } from './process-io.ts';
import type { DnsServer, PendingRequest } from './types.ts';

export interface CorednsOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly machine: string;
  /** The runtime that keeps its container; left out where the machine starts it. */
  readonly keeper?: PartId;
  readonly apiserver: PartId;
  /** The user of its Pod's ServiceAccount. */
  readonly credential: string;
  /** Addresses of its Pod. */
  readonly ips: readonly string[];
  /** /etc/coredns/Corefile as it is when the process starts, and /etc/resolv.conf, which `forward` may name. */
  readonly corefile: string;
  readonly resolvConf: string;
  readonly outside: ProcessIo;
}

export type Phase =
  /** Waits for the first lists before it listens. */
  | 'starting'
  | 'serving'
  /** Was asked to end, and goes on for a while, so that whoever still knows its address gets answers. */
  | 'lameduck'
  /** The process is over: the Corefile was refused, or its upstream leads back to it. */
  | 'ended';

export interface CorednsState {
  readonly phase: Phase;
  /** Its last words, when it ended by itself. */
  readonly failure: string;
  readonly informers: InformerSet;
  readonly server: DnsServer;
  /** The file as it is now, and as it was when it was last looked at. */
  readonly corefile: string;
  readonly readCorefile: string;
  readonly startedAtUs: number;
  /** How often it looks at the file; 0 for never. */
  readonly reloadInUs: number;
  /** Requests that wait for a name server, by the id of the question that went there. */
  readonly waiting: SortedMap<PendingRequest>;
  readonly nextId: number;
  /** The last ones, the newest first. */
  readonly answered: readonly AnsweredQuestion[];
}
