import type { Position } from '../../../kube/manifest/manifest.ts';
import type { TranslatableText } from '../../kit/i18n.ts';

/** Something that kubectl or the API server would refuse. */
export interface ManifestIssue {
  readonly position: Position;
  /** The remedy where we know one, and otherwise their own words. */
  readonly text: TranslatableText;
  /** A slip in the layout of its line may be the cause, so `repairs.ts` should look at it. */
  readonly mayBeLayout?: boolean;
  /** kubectl accepts it all the same, so the Editor shows it as a warning. */
  readonly isAccepted?: boolean;
  /** The object cannot be decoded, so it was not validated. */
  readonly hidesOthers?: boolean;
}

export const NOT_SERVED = 'panels.manifest.unknownKind';

export const mistake = (name: string, params: Record<string, string | number> = {}): TranslatableText => ({
  code: `mistake.${name}`,
  params,
});

export const quoted = (position: Position, text: string): ManifestIssue => ({
  position,
  text: { code: 'panels.manifest.says', params: { text } },
});
