/** The Submit card, open. Beside it, the nodes show where the draft would fit. */
import { CodeXml, Terminal, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { PACKING_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { explainPod } from '../../../scheduling/explain.ts';
import { placePods } from '../../../scheduling/place.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText, type Translate } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { closeCard } from '../../session/close-card.ts';
import { runGesture } from '../../session/gesture.ts';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { editManifest } from '../../widgets/manifest/open-in-editor.ts';
import controls from '../controls/controls.module.css';
import { pointingHandlers, usePreview } from '../controls/gesture-button.tsx';
import { FitPicture, FitSheet, useSchedulingCluster } from '../fit/fit-picture.tsx';
import { fitPoseOf } from '../fit/fit-pose.ts';
import { draftHeadline } from '../fit/headlines.ts';
import css from './composer.module.css';
import { DRAFT_KINDS, podCountOf, type WorkloadDraft } from './draft.ts';
import { DraftForm } from './draft-form.tsx';
import { changeDraft, useSubmission } from './use-draft.ts';

const STRATEGIES = { spread: 'LeastAllocated', pack: 'MostAllocated', hand: 'Binding' } as const;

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
        <DraftForm draft={draft} name={name} hasImage onChange={changeDraft} nodes={explanation.nodes} />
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
