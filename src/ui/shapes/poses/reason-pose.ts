/** What a component compared: the desired side, the actual side in the same shape, and the verdict between them. */
import type { Cited } from '../../../protocol/evidence.ts';

type Mark = 'match' | 'miss' | 'waiting';

export type Operand =
  /** `slots` is the larger of the two counts. */
  | { readonly kind: 'count'; readonly count: number; readonly slots: number; readonly limit: number }
  /** Both bars have the same scale, on which the desired amount is at `limit`. */
  | { readonly kind: 'bar'; readonly text: string; readonly share: number; readonly limit: number }
  | { readonly kind: 'clock'; readonly text: string; readonly note: string; readonly minutes: number }
  | { readonly kind: 'tries'; readonly text: string; readonly cells: readonly string[] }
  | {
      readonly kind: 'list';
      readonly entries: readonly {
        readonly name: string;
        readonly value?: string | undefined;
        readonly mark?: Mark | undefined;
        /** A row for one of several objects has its app's colour, and may have a mark for each of its Pods. */
        readonly colour?: string;
        readonly marks?: readonly Mark[];
      }[];
      /** Instead of the entries if there are none, and otherwise for those that are left out. */
      readonly rest: string;
    };

export interface Side {
  readonly title: string;
  /** The field or the observation that it comes from. */
  readonly source: string;
  readonly operand: Operand;
}

export interface ReasonView extends Cited {
  readonly kind: 'reason';
  readonly colour: string;
  /** Only the verdict is drawn. */
  readonly isBrief?: boolean | undefined;
  readonly desired: Side;
  readonly actual: Side;
  readonly verdict: {
    readonly symbol: '=' | '≠' | '<' | '>' | 'wait' | 'due';
    readonly tone: 'good' | 'warning' | 'bad';
    readonly finding: string;
    readonly action: string;
  };
}
