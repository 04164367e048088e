/** Would this Pod fit, and how many of it? The draft is not the Playground's, because it can hold the snapshot's labels. */
import { useDeferredValue, useMemo, useState } from 'react';
import { LIMITS } from '../../base/limits.ts';
import { fill } from '../../scheduling/capacity.ts';
import { admitted } from '../../scheduling/draft.ts';
import { explainPod } from '../../scheduling/explain.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { clamp } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { FitPicture, FitSheet } from '../hands-on/fit/fit-picture.tsx';
import { fitPoseOf } from '../hands-on/fit/fit-pose.ts';
import composerCss from '../hands-on/submit/composer.module.css';
import { DraftForm } from '../hands-on/submit/draft-form.tsx';
import { DEFAULT_DRAFT, draftPodOf } from '../hands-on/submit/draft.ts';
import { useSession } from '../session/hooks.ts';
import { nextAppColour } from '../widgets/objects/app-colour.ts';
import { SnapshotNotes } from './notes.tsx';
import css from './snapshot.module.css';

const NAME = 'new';
const AMOUNT_MAX = 99_999_999;

export function NewPod({ snapshot }: { readonly snapshot: ClusterSnapshot }) {
  const t = useText();
  const { trace } = useSession();
  const [draft, setDraft] = useState(DEFAULT_DRAFT);
  const tried = useDeferredValue(draft);
  const { cluster } = snapshot;
  const colour = nextAppColour(trace);
  const { explanation, pose, placed, hasPreempted } = useMemo(() => {
    const pod = admitted(cluster, draftPodOf(tried, NAME));
    const explanation = explainPod(cluster, pod);
    const pose = fitPoseOf(explanation, { t, trace, colour, isOverview: true });
    return { explanation, pose, ...fill(cluster, pod, LIMITS.podsPerWorkload) };
  }, [cluster, tried, t, trace, colour]);
  const answer = placed === 0 ? 'none' : placed === LIMITS.podsPerWorkload ? 'many' : 'some';
  return (
    <FitSheet
      label={t('snapshot.view.new')}
      className={`${composerCss.composer} ${css.composer}`}
      colour={colour}
    >
      <div className={composerCss.card}>
        <h2>{t('snapshot.new.title')}</h2>
        <DraftForm
          draft={draft}
          name={NAME}
          nodes={explanation.nodes}
          hasImage={false}
          onChange={(change) => setDraft({ ...draft, ...change })}
        />
        <div className={css.amounts}>
          {(['milliCpu', 'memoryInMi'] as const).map((field) => (
            <label key={field}>
              {t(`snapshot.new.${field}`)}
              <input
                type="number"
                min={0}
                value={draft[field] || ''}
                placeholder="0"
                onChange={({ target }) =>
                  setDraft({ ...draft, [field]: clamp(Math.round(Number(target.value)), 0, AMOUNT_MAX) })
                }
              />
            </label>
          ))}
        </div>
        <p>{t('snapshot.new.limits')}</p>
      </div>
      <div className={composerCss.nodes}>
        <h2 aria-live="polite">
          {explanation.nodes.length === 0
            ? t.say({ code: 'snapshot.unknown.nodes' })
            : t(`snapshot.new.${answer}`, { n: placed })}{' '}
          {hasPreempted && t('snapshot.new.preempts')}
        </h2>
        <SnapshotNotes snapshot={{ ...snapshot, ignoredKinds: [] }} />
        <FitPicture pose={pose} />
      </div>
    </FitSheet>
  );
}
