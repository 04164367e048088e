/** The Submit card, open. Beside it, the nodes show where the draft would fit. */
import { Check, CodeXml, Minus, Plus, Terminal, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { PACKING_SCHEDULER } from '../../../../protocol/scheduler-names.ts';
import { explainPod } from '../../../../scheduling/explain.ts';
import type { NodeFit } from '../../../../scheduling/explanation.ts';
import { placePods } from '../../../../scheduling/place.ts';
import { Button, IconButton } from '../../../kit/button.tsx';
import { useText, type Translate } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { closeCard } from '../../../session/close-card.ts';
import { runGesture } from '../../../session/gesture.ts';
import { useSession } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { editManifest } from '../../../widgets/manifest/open-in-editor.ts';
import { shortLabelKey } from '../../stage/views/constraints.ts';
import { largestOf } from '../../stage/views/node-usage.ts';
import controls from '../controls/controls.module.css';
import { pointingHandlers, usePreview } from '../controls/gesture-button.tsx';
import { SlowMotionSwitch } from '../controls/switch.tsx';
import { FitPicture, FitSheet, useSchedulingCluster } from '../fit/fit-picture.tsx';
import { fitPoseOf } from '../fit/fit-pose.ts';
import { draftHeadline } from '../fit/headlines.ts';
import { brokenImage } from '../menus/images.ts';
import css from './composer.module.css';
import {
  CONSTRAINTS,
  DRAFT_KINDS,
  IMAGES,
  constraintChoices,
  podCountOf,
  type Constraint,
  type WorkloadDraft,
} from './draft.ts';
import { SizeGrid } from './size-grid.tsx';
import { changeDraft, useSubmission, type Submission } from './use-draft.ts';

const REPLICAS_MAX = 20;
const STRATEGIES = { spread: 'LeastAllocated', pack: 'MostAllocated', hand: 'Binding' } as const;

function ConstraintField({
  id,
  value,
  choices,
}: {
  readonly id: Constraint;
  readonly value: string;
  readonly choices: readonly string[];
}) {
  const t = useText();
  const Icon = value ? Check : Plus;
  return (
    <div className={css.constraint} data-on={value !== ''}>
      <button
        type="button"
        aria-pressed={value !== ''}
        onClick={() => changeDraft({ [id]: value ? '' : choices[0] })}
      >
        <Icon size={16} aria-hidden />
        {t(`hands.constraint.${id}`)}
      </button>
      {value !== '' && id !== 'priority' && (
        <select
          aria-label={t(`hands.constraint.${id}`)}
          value={value}
          onChange={({ target }) => changeDraft({ [id]: target.value })}
        >
          {[...new Set([...choices, value])].map((one) => (
            <option key={one} value={one}>
              {shortLabelKey(one)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

function DraftForm({
  submission: { draft, name },
  nodes,
}: {
  readonly submission: Submission;
  readonly nodes: readonly NodeFit[];
}) {
  const t = useText();
  const { kind, replicas, image } = draft;
  const choices = constraintChoices(draft, name, nodes);
  return (
    <div className={`${controls.paper} ${css.form}`}>
      <div className={css.row}>
        <h3>
          {kind} <code>{name}</code>
        </h3>
        {kind === 'Deployment' && (
          <div className={css.replicas}>
            <IconButton
              icon={Minus}
              look="plain"
              label={t('hands.fewer')}
              disabled={replicas <= 1}
              onClick={() => changeDraft({ replicas: replicas - 1 })}
            />
            ×{replicas}
            <IconButton
              icon={Plus}
              look="plain"
              label={t('hands.more')}
              disabled={replicas >= REPLICAS_MAX}
              onClick={() => changeDraft({ replicas: replicas + 1 })}
            />
          </div>
        )}
        <label>
          {t('hands.image')}
          <select value={image} onChange={({ target }) => changeDraft({ image: target.value })}>
            {[...IMAGES, brokenImage(IMAGES[0])].map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </label>
      </div>
      <SizeGrid draft={draft} name={name} node={largestOf(nodes)} />
      <div className={css.constraints}>
        {CONSTRAINTS.map((id) => (
          <ConstraintField key={id} id={id} value={draft[id]} choices={choices[id]} />
        ))}
      </div>
    </div>
  );
}

function destinationsText(t: Translate, destinations: readonly (string | null)[]): string {
  const nodes = [...new Set(destinations)].filter((node) => node !== null);
  return nodes.length > 1 ? t('hands.nodes', { n: nodes.length }) : (nodes[0] ?? t('scene.noFit'));
}

export function Composer() {
  const t = useText();
  const session = useSession();
  const submission = useSubmission();
  const { draft, name, colour, pod, manifest, gesture, canPack } = submission;
  const cluster = useSchedulingCluster();
  const { trace } = session;
  const [pointed, setPointed] = useState<WorkloadDraft['placement']>();
  const trials = useMemo(() => {
    const tryWith = (schedulerName: string) => {
      const tried = { ...pod, spec: { ...pod.spec, schedulerName } };
      return {
        tried,
        destinations: placePods(cluster, tried, podCountOf(draft), {
          isReplicaSet: draft.kind === 'Deployment',
        }),
      };
    };
    return {
      spread: tryWith('default-scheduler'),
      pack: tryWith(PACKING_SCHEDULER),
      hand: { tried: pod, destinations: undefined },
    };
  }, [cluster, pod, draft]);
  const { tried, destinations } = trials[pointed ?? draft.placement];
  const explanation = useMemo(() => explainPod(cluster, tried), [cluster, tried]);
  const pose = useMemo(
    () => fitPoseOf(explanation, { t, trace, colour, destinations }),
    [explanation, t, trace, colour, destinations],
  );

  usePreview(gesture);
  const close = () => closeCard(session);
  const detailOf = (id: WorkloadDraft['placement']) =>
    id === 'hand'
      ? t('hands.placement.you')
      : id === 'pack' && !canPack
        ? t('hands.placement.none')
        : destinationsText(t, trials[id].destinations);
  return (
    <FitSheet label={t('hands.new', { kind: draft.kind })} className={css.composer} colour={colour}>
      <div className={css.card}>
        <header className={css.row}>
          <h2>
            <Terminal size={20} aria-hidden /> kubectl
          </h2>
          <SegmentedControl
            label={t('hands.kind')}
            options={DRAFT_KINDS.map((id) => ({ id, label: id }))}
            value={draft.kind}
            onChange={(kind) => changeDraft({ kind })}
          />
          <IconButton icon={X} iconSize={20} label={t('shell.close')} onClick={close} />
        </header>
        <DraftForm submission={submission} nodes={explanation.nodes} />
        <footer className={css.row}>
          <button
            type="button"
            className={controls.primary}
            onClick={() => {
              submission.onRun();
              void runGesture(session, gesture);
            }}
          >
            {t('hands.submit')}
          </button>
          <SlowMotionSwitch />
          <Button
            look="quiet"
            icon={CodeXml}
            onClick={() => {
              close();
              editManifest(session, `${name}.yaml`, manifest);
            }}
          >
            {t('hands.editYaml')}
          </Button>
        </footer>
      </div>
      <div className={css.nodes}>
        <h2 aria-live="polite">
          <CodeText text={draftHeadline(explanation, destinations)} colourOf={() => colour} />
        </h2>
        <FitPicture pose={pose} />
        <div className={css.placements} role="group" aria-label={t('hands.placement')}>
          {(['spread', 'pack', 'hand'] as const).map((id) => {
            const isOffered = id !== 'pack' || canPack;
            return (
              <button
                key={id}
                type="button"
                title={t(`hands.placement.${id}.hint`)}
                disabled={!isOffered}
                aria-pressed={draft.placement === id}
                {...pointingHandlers((isPointed) => setPointed(isPointed && isOffered ? id : undefined))}
                onClick={() => changeDraft({ placement: id })}
              >
                <b>{t(`hands.placement.${id}`)}</b> {detailOf(id)}
                <small>{STRATEGIES[id]}</small>
              </button>
            );
          })}
        </div>
      </div>
    </FitSheet>
  );
}
