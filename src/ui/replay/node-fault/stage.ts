/** What one step of a node's fault shows. */
import type { Text } from '../../../protocol/text.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Note, Tone } from '../../shapes/poses/pose.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { Health } from '../fault/health.ts';
import type { Named as FaultNamed, Params } from '../fault/texts.ts';
import type { Site } from './site.ts';
import { type Named, textOf } from './texts.ts';

/** `first` and `last` are Pods on the two other nodes that are drawn. */
export type End =
  | 'apiserver'
  | 'controllers'
  | 'scheduler'
  | 'agent'
  | 'engine'
  | 'pods'
  | 'peers'
  | 'first'
  | 'last'
  | 'caller'
  | 'service';

export interface Call {
  readonly from: End;
  readonly to: End;
  readonly verb: string;
  /** `good` and `bad` get a mark. A `bad` call ends at it. */
  readonly tone: Tone;
  /** The index of the request that it is a leg of. By default, each call has its own number. */
  readonly request?: number;
}

export interface Wait {
  readonly label: string;
  readonly inUs: number;
  /** What happens at its end. */
  readonly result: string;
  /** How much of it has passed. By default, all. */
  readonly share?: number;
}

export interface Meter {
  readonly title: string;
  /** Instead of "usual" and "now". */
  readonly names?: { readonly usual: string; readonly now: string };
  readonly usual: readonly [amount: number, text: string];
  readonly now: readonly [amount: number, text: string];
}

export interface Stage {
  readonly calls?: readonly Call[];
  /** The keys of the records in etcd. */
  readonly records: readonly string[];
  /** Those that the step changes. */
  readonly written?: readonly string[];
  readonly controller?: {
    readonly name: string;
    readonly note?: Note;
    readonly detail?: string;
    /** The limit that it has waited for. */
    readonly seconds?: number;
  };
  readonly scheduler?: Note;
  /** What the agent has found. */
  readonly finding?: Note;
  /** How many probes have failed in a row. */
  readonly failures?: number | undefined;
  /** The kubelet's two lists, by the keys of their Pods. */
  readonly lists?: { readonly desired: readonly string[]; readonly running: readonly string[] };
  /** The label of the fault or the repair, if the trace does not have it. */
  readonly mark?: Note | undefined;
  /** What a kubelet that is down does not send. */
  readonly absence?: Note | undefined;
  /** On the node's Pods. */
  readonly podNote?: Note;
  /** What would become of an object that nobody has created. */
  readonly trial?: Note;
  readonly waits?: readonly Wait[];
  readonly meter?: Meter | undefined;
  readonly verdict?: Note;
}

export interface Step {
  readonly atUs: number;
  readonly chapter: FaultNamed<'chapter'>;
  readonly what: Text;
  readonly why: Text;
  readonly stage: Stage;
  /** Its verdict, if the story ends with it. */
  readonly verdict?: Note;
}

export interface Context extends Site, Stage {
  readonly us: number;
  readonly sketch: Sketch;
  readonly cluster: Snapshot;
  readonly health: Health;
}

/** Builds the steps of one site, with its node's name in every text. */
export class Script {
  readonly #site: Site;

  constructor(site: Site) {
    this.#site = site;
  }

  call(from: End, to: End, verb: Named<'verb'>, tone: Tone = 'plain'): Call {
    return { from, to, verb: this.#site.t(`replay.node.${verb}.verb`), tone };
  }

  label(name: Named<'label'>, params: Params = {}): string {
    return this.#site.t(`replay.node.${name}.label`, { node: this.#site.node, ...params });
  }

  note(name: Named<'label'>, tone: Tone, params: Params = {}): Note {
    return { text: this.label(name, params), tone };
  }

  step(
    name: Named<'what'> & Named<'why'>,
    [chapter, atUs]: readonly [Step['chapter'], number],
    stage: Stage,
    [verdict, tone]: readonly [Named<'verdict'>, Tone],
    given: Params = {},
  ): Step {
    const { node, action, t } = this.#site;
    const params = { node, after: atUs - action.atUs, ...given };
    return {
      atUs,
      chapter,
      what: textOf(name, 'what', params),
      why: textOf(name, 'why', params),
      stage,
      verdict: { text: t(`replay.node.${verdict}.verdict`, params), tone },
    };
  }
}

export const nodeKeyOf = (node: string): string => `nodes/${node}`;

export const leaseKeyOf = (node: string): string => `leases.coordination.k8s.io/kube-node-lease/${node}`;

export const keysOf = (entries: readonly { readonly key: string }[]): readonly string[] => [
  ...new Set(entries.map(({ key }) => key)),
];
