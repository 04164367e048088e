import { groupBy } from '../../../base/collections/group-by.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { Button } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { resourceOf } from '../../widgets/kubectl/apply-calls.ts';
import { useContextNamespace } from '../../widgets/kubectl/use-context-namespace.ts';
import { DiffBody } from '../inspector/body-view.tsx';
import { type ApplyPreview, previewApply, isEmptyDiff, objectsByKey } from './changes.ts';
import type { ManifestObject } from './check-manifest.ts';
import css from './manifest.module.css';

/** Only the first changed objects get a diff. */
const PREVIEWS_MAX = 12;
const KINDS_MAX = 4;

interface ChangesViewProps {
  readonly objects: readonly ManifestObject[];
  readonly withProblems: readonly ManifestObject[];
  readonly customs: readonly Resource[];
  readonly fileCount: number;
  /** Writes another `resourceVersion` into the text of an object. */
  readonly onVersion: (of: ManifestObject, version: string) => void;
}

/** `Ingress` becomes `Ingresses`, and `NetworkPolicy` becomes `NetworkPolicies`. */
const pluralOf = (kind: string): string =>
  kind === 'Endpoints' ? kind : `${kind.replace(/s$/, 'se').replace(/(?<=[^aeiou])y$/, 'ie')}s`;

const MAIN_KINDS = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'Pod', 'Service', 'Ingress']);
const byInterest = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  Number(MAIN_KINDS.has(b)) - Number(MAIN_KINDS.has(a));

function kindsOf(entries: readonly ManifestObject[], t: Translate): string {
  const kinds = [...groupBy(entries, ({ object }) => object.kind)];
  const named = kinds.length > KINDS_MAX ? kinds.toSorted(byInterest).slice(0, KINDS_MAX - 1) : kinds;
  const rest = entries.length - named.flatMap(([, same]) => same).length;
  const counts = named.map(([kind, { length: n }]) =>
    t('editor.changes.kind', { n, kind: n === 1 || t.locale !== 'en' ? kind : pluralOf(kind) }),
  );
  if (rest > 0) counts.push(t('editor.changes.others', { n: rest }));
  // The Chinese conjunction would touch the Latin words beside it.
  return new Intl.ListFormat(t.locale, { style: t.locale === 'en' ? 'long' : 'narrow' }).format(counts);
}

/** What applying would change in the cluster as it is at the playhead. New and unchanged objects are summed up. */
export function ChangesView({ objects, withProblems, customs, fileCount, onVersion }: ChangesViewProps) {
  const t = useText();
  const session = useSession();
  useSessionState((state) => state.playheadUs);
  const namespace = useContextNamespace() || 'default';
  const liveAt = (key: string) => session.trace.objectAt(key, session.playhead.us)?.object;
  // A manifest for an existing object may be partial, so its problems do not prove a rejection.
  const rejected = withProblems.filter(
    (entry) => ![...objectsByKey([entry], namespace, customs).keys()].some(liveAt),
  );
  const accepted = objects.filter((entry) => !rejected.includes(entry));
  const previews = [...objectsByKey(accepted, namespace, customs)].map(([key, entry]) => {
    const live = liveAt(key);
    const versions = () => session.trace.objectHistory(key).map((version) => version.object);
    const custom = resourceOf(entry.object, customs)?.custom;
    return {
      key,
      entry,
      change: previewApply(entry.object, live as typeof entry.object | undefined, versions, custom),
    };
  });
  const summed = previews.length > 1 ? previews.filter(({ change }) => change.conflict === undefined) : [];
  const added = summed.filter(({ change }) => change.diff === undefined);
  const same = summed.filter(({ change }) => change.diff !== undefined && isEmptyDiff(change.diff));
  const listed = previews.filter((one) => !added.includes(one) && !same.includes(one));
  const kinds = kindsOf(
    added.map(({ entry }) => entry),
    t,
  );
  const isAllNew = added.length === previews.length + rejected.length && fileCount > 1;
  return (
    <>
      {added.length > 0 && (
        <p className={css.change}>
          {t(isAllNew ? 'editor.changes.allNew' : 'editor.changes.new', {
            n: added.length,
            fileCount,
            kinds,
          })}
        </p>
      )}
      {listed.slice(0, PREVIEWS_MAX).map(({ key, entry, change }) => (
        <ChangeOf
          key={key}
          name={shortName(key)}
          change={change}
          onVersion={(version) => onVersion(entry, version)}
        />
      ))}
      {listed.length > PREVIEWS_MAX && (
        <p>{t('panels.manifest.more', { n: listed.length - PREVIEWS_MAX })}</p>
      )}
      {same.length > 0 && <p className={css.change}>{t('editor.changes.same', { n: same.length })}</p>}
      {rejected.length > 0 && (
        <p className={css.change}>{t('editor.changes.rejected', { n: rejected.length })}</p>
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
  const rebase = (
    <Button size="small" className={css.change} onClick={() => onVersion(now)}>
      {t('panels.manifest.takeVersion', { now })}
    </Button>
  );
  // Every successful Apply of an exported object ends here, and must not look like a failure.
  if (isEmptyDiff(diff))
    return (
      <>
        <p className={css.change}>{t('panels.manifest.matches', { name, now })}</p>
        {rebase}
      </>
    );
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
      {rebase}
    </>
  );
}
