import { useMemo } from 'react';
import { ageOf } from '../../../kube/notation/duration.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { formatClock } from '../../kit/template.ts';
import { useSessionState } from '../../session/hooks.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { KindIcon } from '../../widgets/objects/kind-icon.tsx';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { podsOf } from '../../trace/pods-of.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';
import css from './inspector.module.css';
import own from './object.module.css';
import { kindOfKey } from './subject.ts';
import { useObjectVersions } from './use-object-versions.ts';

/** The kind's icon on a tile in the app's colour. */
export function ObjectTile({ id }: { readonly id: string }) {
  const { object } = useObjectVersions(id);
  const { index, relations } = useRelations();
  // A ConfigMap or a claim belongs to the app that uses it, if there is exactly one.
  const users = useMemo(() => {
    const pods = id.startsWith('nodes/')
      ? []
      : podsOf(id, index, relations).flatMap((key) => index.get(key) ?? []);
    return [...new Set(pods.map((pod) => appOf(pod).id))];
  }, [id, index, relations]);
  const app = users.length === 1 ? users[0] : object && appOf(object).id;
  const colourOf = useAppColours();
  return (
    <span className={own.tile} style={{ color: colourOf({ id: app ?? '' }) }}>
      <KindIcon kind={object?.kind ?? kindOfKey(id)} />
    </span>
  );
}

interface SubtitleProps {
  readonly id: string;
  readonly hasProblem: boolean;
}

/** "Pod in shop · Pending for 3m". */
export function ObjectSubtitle({ id, hasProblem }: SubtitleProps) {
  const t = useText();
  const kind = useObjectVersions(id).object?.kind ?? kindOfKey(id);
  const [, namespace = '', name] = id.split('/');
  return (
    <p className={own.subtitle}>
      <span>{name === undefined ? kind : t('object.kindIn', { kind, namespace })}</span>
      <Status id={id} hasProblem={hasProblem} />
    </p>
  );
}

function Status({ id, hasProblem }: SubtitleProps) {
  const t = useText();
  const { object, deletedAtUs, notYet } = useObjectVersions(id);
  const unixUs = useSessionState((state) => state.epochSeconds * 1_000_000 + state.playheadUs);
  if (object === undefined || (notYet && hasProblem))
    return <StatusGlyph tiny status="failed" word={t('object.notFound')} />;
  if (notYet) return <span className={css.ghost}>{t('inspector.ghost.notYet')}</span>;
  if (deletedAtUs >= 0)
    return (
      <span className={css.ghost}>{t('inspector.ghost.deleted', { clock: formatClock(deletedAtUs) })}</span>
    );
  const status = objectStatus(object);
  if (status === undefined)
    return hasProblem && <StatusGlyph tiny status="warning" word={t('object.hasProblem')} />;
  const { glyph, word, since, ready, desired } = status;
  const lasting =
    since === undefined ? word : t('object.statusFor', { status: word, age: ageOf(since, unixUs) });
  return (
    <>
      <StatusGlyph tiny status={glyph} word={lasting} />
      {desired !== undefined && <span className="numbers">{`${ready}/${desired}`}</span>}
    </>
  );
}
