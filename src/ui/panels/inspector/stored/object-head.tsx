/** An object's name, and which version of it the panel shows. */
import { Check, CircleDashed, History, Trash2, X } from 'lucide-react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { ageOf } from '../../../../kube/notation/duration.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatClock } from '../../../kit/template.ts';
import { nameInKey } from '../../../narration/event-text.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { Selection } from '../../../session/state.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { Badge } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { kindOfKey } from '../subject.ts';
import type { ShownVersion } from './shown-version.ts';
import type { Version } from '../versions/writes.ts';

const BADGES = {
  stored: { icon: Check, tone: 'good' },
  deleted: { icon: Trash2, tone: 'plain' },
  notYet: { icon: CircleDashed, tone: 'plain' },
  absent: { icon: X, tone: 'bad' },
  forgotten: { icon: History, tone: 'plain' },
} as const;

/** "in shop · Pending for 3m" */
function Status({ object, atUs }: { readonly object: KubeObject; readonly atUs: number }) {
  const t = useText();
  const unixUs = useSessionState((state) => state.epochSeconds * 1_000_000 + atUs);
  const status = objectStatus(object);
  if (status === undefined) return null;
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

interface ObjectHeadProps {
  readonly shown: ShownVersion;
  /** The user has chosen another version than the instant's. */
  readonly isChosen: boolean;
  readonly hasProblem: boolean;
}

type State = ShownVersion['state'];

/** "At this step · version 381 · UID 9f3db5e7…" */
function VersionLine({
  version,
  state,
  isOfStep,
}: {
  readonly version: Version;
  readonly state: State;
  readonly isOfStep: boolean;
}) {
  const t = useText();
  const { trace } = useSession();
  const { resourceVersion, uid } = version.object.metadata;
  const deletion = trace
    .objectHistory(version.key)
    .find((one) => one.object === null && one.atUs >= version.atUs);
  const stored = isOfStep
    ? t('evidence.atStep')
    : t('evidence.storedAt', { clock: formatClock(version.atUs) });
  const when =
    state === 'deleted' && deletion
      ? t('inspector.ghost.deleted', { clock: formatClock(deletion.atUs) })
      : stored;
  const facts = [
    !trace.imported && when,
    resourceVersion && t('evidence.version', { version: resourceVersion }),
    uid && `UID ${uid.slice(0, 8)}…`,
  ];
  return (
    <p className={css.subtitle} title={uid}>
      {facts.filter(Boolean).join(' · ')}
    </p>
  );
}

function stateOf({ shown, isChosen, hasProblem }: ObjectHeadProps): State {
  if (isChosen) return 'stored';
  return shown.state === 'notYet' && hasProblem ? 'absent' : shown.state;
}

/** Which instant the version belongs to, unless a link or the chooser has named it. */
function instantOf(
  { cited, from }: Selection,
  { shown, isChosen }: ObjectHeadProps,
): 'step' | 'playhead' | undefined {
  if (isChosen || (shown.isCited && from !== undefined)) return undefined;
  return shown.isCited && cited?.isOfStep ? 'step' : 'playhead';
}

export function ObjectHead(props: ObjectHeadProps) {
  const t = useText();
  const { selection } = usePanel();
  const { id } = selection;
  const { versions, index, atUs } = props.shown;
  const version = versions[index];
  const state = stateOf(props);
  const instant = instantOf(selection, props);
  const { icon: Icon, tone } = BADGES[state];
  const [, namespace = '', name] = id.split('/');
  const hasNamespace = name !== undefined && (instant === 'playhead' || namespace !== 'default');
  return (
    <div>
      <div className={css.titleRow}>
        <h2 className={css.title} data-long>
          <span>{version?.object.kind ?? kindOfKey(id)}</span> <code>{nameInKey(id)}</code>
        </h2>
        <Badge icon={<Icon aria-hidden />} tone={tone}>
          {t(`evidence.${state}`)}
        </Badge>
      </div>
      {version && <VersionLine {...{ version, state }} isOfStep={instant === 'step'} />}
      <p className={`${css.subtitle} ${css.row}`}>
        {hasNamespace && <span>{t('evidence.namespace', { namespace })}</span>}
        {version && instant === 'playhead' && state === 'stored' && (
          <Status object={version.object} atUs={atUs} />
        )}
      </p>
    </div>
  );
}
