/** What one step of a node's fault shows. */
import { type Caption, fact, valuesOf, type Variables } from '../../../../protocol/cited-text.ts';
import { observed } from '../../../../protocol/evidence.ts';
import type { Note, Tone } from '../../../shapes/poses/pose.ts';
import type { Named as FaultNamed, Params } from '../texts.ts';
import type { View } from '../view.ts';
import type { Site } from './site.ts';
import { caption, type Named } from './texts.ts';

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
  | 'caller';

export interface Call {
  readonly from: End;
  readonly to: End;
  readonly name: Named<'verb'>;
  readonly verb: string;
  /** `good` and `bad` get a mark. A `bad` call ends at it. */
  readonly tone: Tone;
}

/** A message that nobody has sent. */
export interface Prediction extends Omit<Call, 'name'> {
  readonly name: FaultNamed<'would'>;
}

/** What a step is about, in the terms of its site. `flows.ts` looks its calls up in the trace. */
export interface Stage
  extends Pick<
    View,
    'written' | 'morePods' | 'uids' | 'controller' | 'wait' | 'failures' | 'lists' | 'featured'
  > {
  readonly calls?: readonly Call[];
  readonly predictions?: readonly Prediction[];
  /** What would become of a new object on the node. */
  readonly trial?: Note;
  /** The keys of the records in etcd. */
  readonly records: readonly string[];
  readonly scheduler?: Note;
  /** What the agent has found. */
  readonly finding?: Note;
  /** What the runtime says of the container. */
  readonly report?: Note;
  /** The label of the fault or the repair, if the trace does not have it. */
  readonly mark?: Note | undefined;
  /** On the node's Pod. */
  readonly podNote?: Note;
}

export interface Step extends Caption {
  readonly atUs: number;
  readonly chapter: FaultNamed<'chapter'>;
  readonly stage: Stage;
  /** Its verdict, if the story ends with it. */
  readonly verdict?: Note;
}

/** Builds the steps of one site, with its node's name in every text. */
export class Script {
  readonly #site: Site;

  constructor(site: Site) {
    this.#site = site;
  }

  call(from: End, to: End, verb: Named<'verb'>, tone: Tone = 'plain'): Call {
    return { from, to, name: verb, verb: this.#site.t(`replay.node.${verb}.verb`), tone };
  }

  would(from: End, to: End, name: FaultNamed<'would'>, tone: Tone = 'plain'): Prediction {
    return { from, to, name, verb: this.#site.t(`replay.fault.${name}.would`), tone };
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
    given: Variables = {},
  ): Step {
    const { node, action, trace, t } = this.#site;
    const variables = { node: fact(node, observed(action)), ...given };
    const n = trace.faultsAt(atUs).length;
    return {
      atUs,
      chapter,
      ...caption(name, variables),
      stage,
      verdict:
        verdict === 'recovered' && n > 0
          ? { text: t('replay.fault.partly.verdict', { n }), tone: 'warning' }
          : { text: t(`replay.node.${verdict}.verdict`, valuesOf(variables)), tone },
    };
  }
}

export const nodeKeyOf = (node: string): string => `nodes/${node}`;

export const keysOf = (entries: readonly { readonly key: string }[]): readonly string[] => [
  ...new Set(entries.map(({ key }) => key)),
];
