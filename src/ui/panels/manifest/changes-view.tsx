import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { DiffBody } from '../inspector/body-view.tsx';
import { storedKey } from '../../widgets/kubectl/apply-calls.ts';
import { type ApplyPreview, previewApply, isEmptyDiff } from './changes.ts';
import type { ManifestObject } from './check-manifest.ts';
import css from './manifest.module.css';

/** Of a long manifest the first objects are told; the requests below name them all. */
const PREVIEWS_MAX = 12;

interface ChangesViewProps {
  readonly objects: readonly ManifestObject[];
  /** Writes another `resourceVersion` into the text of an object. */
  readonly onVersion: (of: ManifestObject, version: string) => void;
}

/** What applying would change in the cluster as it is at the playhead, object by object. */
export function ChangesView({ objects, onVersion }: ChangesViewProps) {
  const t = useText();
  const session = useSession();
  useSessionState((state) => state.playheadUs);
  const previews = objects.slice(0, PREVIEWS_MAX).flatMap((entry) => {
    const key = storedKey(entry.object);
    if (key === undefined) return [];
    const live = session.trace.objectAt(key, session.playhead.us)?.object;
    const versions = () => session.trace.objectHistory(key).map((version) => version.object);
    return [
      { key, entry, change: previewApply(entry.object, live as typeof entry.object | undefined, versions) },
    ];
  });
  if (previews.length === 0) return null;
  return (
    <>
      <h2 className="type-card">{t('panels.manifest.changes')}</h2>
      {previews.map(({ key, entry, change }, i) => (
        <ChangeOf
          key={`${key} ${i}`}
          name={shortName(key)}
          change={change}
          onVersion={(version) => onVersion(entry, version)}
        />
      ))}
      {objects.length > PREVIEWS_MAX && (
        <p>{t('panels.manifest.more', { n: objects.length - PREVIEWS_MAX })}</p>
      )}
    </>
  );
}

/** `pods/default/web` → `pods/web`: what kubectl calls it where the namespace is the usual one. */
const shortName = (key: string): string => key.replace('/default/', '/');

interface ChangeOfProps {
  readonly name: string;
  readonly change: ApplyPreview;
  readonly onVersion: (version: string) => void;
}

function ChangeOf({ name, change, onVersion }: ChangeOfProps) {
  const t = useText();
  const { diff, conflict } = change;
  if (diff === undefined) return <p className={css.change}>{t('panels.manifest.new', { name })}</p>;
  const own = isEmptyDiff(diff) ? (
    <p className={css.change}>{t('panels.manifest.same', { name })}</p>
  ) : (
    <>
      <p className={css.change}>{t('panels.manifest.changed', { name })}</p>
      <DiffBody lines={diff} />
    </>
  );
  if (conflict === undefined) return own;
  const { from, now, meanwhile } = conflict;
  return (
    <>
      <p className={css.change} role="note">
        <b>409 Conflict</b> {t('panels.manifest.conflict', { name, from, now })}
      </p>
      {meanwhile !== undefined && !isEmptyDiff(meanwhile) && (
        <>
          <p className={css.change}>{t('panels.manifest.meanwhile', { from, now })}</p>
          <DiffBody lines={meanwhile} />
        </>
      )}
      {own}
      <Button size="small" className={css.change} onClick={() => onVersion(now)}>
        {t('panels.manifest.takeVersion', { now })}
      </Button>
    </>
  );
}
