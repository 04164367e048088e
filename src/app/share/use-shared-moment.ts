import { useEffect, useState } from 'react';
import type { Text } from '../../protocol/text.ts';
import { useSession } from '../../ui/session/hooks.ts';
import { URL_LENGTH_MAX, encodeMomentFile, encodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { exportedMomentRecord } from '../../ui/session/current-moment.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { RunExport } from '../../ui/storage/privacy/export-run.ts';
import { encodeShareCode } from '../../ui/storage/link/share-code.ts';
import type { Session } from '../../ui/session/session.ts';
import { currentLessonPosition } from './lesson-position.ts';
import { formatStepReference } from './step-reference.ts';

/** The moment that stands on the page, ready to be handed on. */
export interface ShareData {
  /** Empty when it is too long for an address. */
  readonly address: string;
  readonly file: string;
  /** What opens the same by hand: a lesson's step, or the letters of what was done. Empty when there is no address. */
  readonly typed: string;
  /** The step of the lesson that is told, from 1 on; 0 without one. */
  readonly step: number;
  readonly atUs: number;
  readonly acts: number;
  /** Others see the lesson only if they have opened its file. */
  readonly needsFile: boolean;
  /** It was made for other choices, and the new one is on its way. */
  readonly isOutdated?: boolean;
  /** Why there is no address. */
  readonly text: Text | null;
}

/** `by` is who shares it. Null until the first link is ready. */
export function useSharedMoment(exported: RunExport | undefined, by = ''): ShareData | null {
  const session = useSession();
  const [made, setMade] = useState<{ readonly of: RunExport; readonly shared: ShareData }>();
  useEffect(() => {
    if (exported === undefined) return undefined;
    let isWanted = true;
    void share(session, exported, by).then((shared) => isWanted && setMade({ of: exported, shared }));
    return () => {
      isWanted = false;
    };
  }, [session, exported, by]);
  return made === undefined ? null : { ...made.shared, isOutdated: made.of !== exported };
}

async function share(session: Session, exported: RunExport, by: string): Promise<ShareData> {
  const atUs = Math.floor(session.playhead.us);
  try {
    const { place, branch, page, needsFile } = await currentLessonPosition(session);
    const record = exportedMomentRecord(session, exported, { by, ...(branch === '' ? {} : { branch }) });
    const hash = await encodeMomentHash(record);
    const isLong = hash.length > URL_LENGTH_MAX;
    return {
      address: isLong ? '' : `${page}#${hash}`,
      typed: place === null ? encodeShareCode(record) : formatStepReference(place),
      step: place?.step ?? 0,
      file: encodeMomentFile(record),
      atUs,
      acts: record.acts.length,
      needsFile,
      text: isLong ? { code: 'share.tooLong' } : null,
    };
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    return {
      address: '',
      file: '',
      typed: '',
      step: 0,
      atUs,
      acts: 0,
      needsFile: false,
      text: error.text,
    };
  }
}
