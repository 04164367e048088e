/** What the user's objects ask for and the simulator does not model. These are notices, not problems. */
import type { KeyedObject } from '../kube/relations/object-index.ts';
import { gapName, gapsOf } from '../kube/support/gaps.ts';
import type { Text } from '../protocol/text.ts';
import { titleOf } from './objects.ts';
import type { Snapshot } from './snapshot.ts';
import { text } from './texts.ts';

export interface GapNotice {
  readonly subject: string;
  readonly field: string;
  readonly text: Text;
}

export const gapNoticesOf = ({ key, object }: KeyedObject): readonly GapNotice[] =>
  gapsOf(object).map((gap) => ({
    subject: key,
    field: gap.field,
    text: text('gap.notice', { object: titleOf(object), gap: gapName(gap) }),
  }));

/** An object that a controller created would repeat the notices of its owner's template. */
export const gapNoticesIn = ({ objects }: Snapshot): readonly GapNotice[] =>
  objects.all
    .filter(({ object }) => !object.metadata.ownerReferences?.some(({ controller }) => controller))
    .flatMap(gapNoticesOf);
