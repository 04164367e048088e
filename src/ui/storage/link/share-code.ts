/**
 * Encodes the actions of a branch as a code short enough to type, using a dictionary of the most common
 * words.
 */
import type { Action } from '../../../protocol/action.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { deflateSync, inflateSync } from 'fflate';
import type { SharedMoment } from '../shared-moment.ts';
import { decodeBase32, encodeBase32 } from './base32.ts';
import { compactAction, type MomentRecord, parseMomentRecord } from './moment-record.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

/** First byte. The words below belong to it: they are never changed, a better list is a new version. */
const VERSION = 1;
/** What is most likely stands last, where it is cheapest to point to. */
const WORDS = [
  '{"kind":"traffic","traffic":{"url":"http://192.0.2.10:30080/","perSecond":10,"keptConnections":0,"headers":[]}}',
  '{"kind":"fault","fault":{"kind":"isolate","part":"etcd-3"}}{"kind":"fault","fault":{"kind":"power-off","machine":"node-3"}}',
  '{"kind":"fault","fault":{"kind":"restart","part":"kube-apiserver/cp-1"}}{"kind":"fault","fault":{"kind":"crash","part":"kubelet/node-1"}}',
  '{"kind":"fault","fault":{"kind":"stop","part":"kube-scheduler/cp-1"}}{"kind":"fault","fault":{"kind":"stop","part":"kube-controller-manager/cp-1"}}',
  '{"kind":"fault","fault":{"kind":"stop","part":"etcd-1"}}{"kind":"heal-all"}{"kind":"heal","fault":1}',
  'kubeadm\0federation\0nodes-10\0standard+dns+prometheus+dashboard+logs\0standard+dns\0ingress\0standard\0ha\0',
  'kubectl apply -f manifest.yaml\0kubectl rollout undo deployment shop\0kubectl rollout status deployment shop\0',
  'kubectl set image deployment/shop nginx=nginx:1.28\0kubectl cordon node-1\0kubectl drain node-1 --ignore-daemonsets\0',
  'kubectl get services\0kubectl get events\0kubectl get nodes\0kubectl get deployments\0kubectl get pods -o wide\0',
  'kubectl logs web\0kubectl describe pod web\0kubectl delete deployment shop\0kubectl delete pod web --now\0kubectl delete pod web\0',
  'kubectl expose deployment shop --port=80 --type=NodePort\0kubectl scale deployment shop --replicas=5\0',
  'kubectl create deployment shop --image=nginx:1.27 --replicas=3\0kubectl get pods\0kubectl run web --image=nginx:1.27\0',
].join('');
const encoder = new TextEncoder();
const dictionary = encoder.encode(WORDS);
/** No code that a person types unfolds into more. */
const BYTES_MAX = 100_000;

/** The letters of a record. Times are those of the acts, to the microsecond: the state is the same wherever it is opened. */
export function encodeShareCode(record: MomentRecord): string {
  const { seed, world, acts, atUs } = record as unknown as {
    readonly seed: number;
    readonly world: string;
    readonly acts: readonly (readonly [number, unknown])[];
    readonly atUs: number;
  };
  const bytes: number[] = [
    ...encoder.encode(`${world}${seed === 1 ? '' : `#${seed}`}\0`),
    ...numeral(acts.length),
  ];
  let beforeUs = BOOT_UNTIL_US;
  for (const [us, act] of acts) {
    const line = typeof act === 'string' ? act : shortTextOf(act as Action);
    bytes.push(...signed(us - beforeUs), ...encoder.encode(`${line.replaceAll('\0', '')}\0`));
    beforeUs = us;
  }
  bytes.push(...signed(atUs - beforeUs));
  return encodeBase32(
    Uint8Array.of(VERSION, ...deflateSync(Uint8Array.from(bytes), { level: 9, dictionary })),
  );
}

/** A code is typed during one class, on one release. It leaves out the targets, to stay short. */
function shortTextOf({ targets: _targets, ...action }: Action): string {
  const compact = compactAction(action);
  return typeof compact === 'string' ? compact : JSON.stringify(compact);
}

/** The moment that a person has typed; throws Unreadable where it is none. How it is looked at stays the reader's own. */
export function decodeShareCode(typed: string): SharedMoment {
  const [version, ...squeezed] = decodeBase32(typed);
  if (version !== VERSION) throw new UnreadableLinkError({ code: 'share.bad.newer' });
  const reader = new Reader(unfolded(Uint8Array.from(squeezed)));
  const [world = '', seed = '1'] = reader.text().split('#');
  const acts: [number, unknown][] = [];
  let us = BOOT_UNTIL_US;
  for (let left = reader.numeral(); left > 0; left -= 1) {
    us += reader.signed();
    acts.push([us, actionFromLine(reader.text())]);
  }
  const atUs = us + reader.signed();
  const usual = { release: '', run: '', locale: 'en' };
  return { saved: parseMomentRecord({ ...usual, seed: Number(seed), world, acts, atUs }).saved, view: {} };
}

function unfolded(squeezed: Uint8Array): Uint8Array {
  try {
    const out = inflateSync(squeezed, { dictionary });
    if (out.length <= BYTES_MAX) return out;
  } catch {
    // Said below: the check cannot tell every mistake.
  }
  throw new UnreadableLinkError({ code: 'state.bad.check' });
}

function actionFromLine(line: string): unknown {
  if (!line.startsWith('{')) return line;
  try {
    return JSON.parse(line);
  } catch {
    throw new UnreadableLinkError({ code: 'state.bad.check' });
  }
}

/** Seven bits a byte, the last one without the eighth. */
function numeral(value: number): readonly number[] {
  const bytes: number[] = [];
  for (let rest = value; ; rest = Math.floor(rest / 128)) {
    if (rest < 128) return [...bytes, rest];
    bytes.push((rest % 128) + 128);
  }
}

/** Small numbers of either sign stay short. */
const signed = (value: number): readonly number[] => numeral(value < 0 ? -2 * value - 1 : 2 * value);

class Reader {
  private readonly bytes: Uint8Array;
  private at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  text(): string {
    const end = this.bytes.indexOf(0, this.at);
    if (end < 0) throw new UnreadableLinkError({ code: 'state.bad.check' });
    const text = new TextDecoder().decode(this.bytes.subarray(this.at, end));
    this.at = end + 1;
    return text;
  }

  numeral(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes[this.at];
      if (byte === undefined || scale > Number.MAX_SAFE_INTEGER)
        throw new UnreadableLinkError({ code: 'state.bad.check' });
      this.at += 1;
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  }

  signed(): number {
    const value = this.numeral();
    return value % 2 === 1 ? -(value + 1) / 2 : value / 2;
  }
}
