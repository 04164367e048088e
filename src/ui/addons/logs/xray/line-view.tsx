import { ChevronLeft, ChevronRight, ChevronsRight } from 'lucide-react';
import { useCallback } from 'react';
import type { LogLineAnswer, LogLineQuery, PrintedLine } from '../../../../protocol/addons/logs.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { showForm } from '../../../narration/direction.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import type { QueryAdapter } from '../../../widgets/server-query/query-runner.ts';
import { useServerQuery } from '../../../widgets/server-query/use-server-query.ts';
import { SubjectPicker } from '../../../widgets/stages/stages.tsx';
import { useInsideStep } from '../../../xray/frame/use-inside-step.ts';
import { InScene } from '../../../xray/frame/in-scene.tsx';
import { XrayControls } from '../../../xray/frame/view-switch.tsx';
import { LineFacts } from './line-facts.tsx';
import { lineJourneyOf } from './line-model.ts';
import { type PickedLine, pickLine, podsWithLogs } from './pick-line.ts';

const PIPELINE: QueryAdapter<LogLineQuery, LogLineAnswer> = {
  commandOf: (question) => ({ kind: 'ask-log-line', question }),
  answerIn: (update) => (update.kind === 'log-line' ? update.answer : undefined),
};

/** One log line on its way from a container to a search result. */
export function LineView({ about, isDetails }: { readonly about: string; readonly isDetails: boolean }) {
  const t = useText();
  const holdUs = useInsideStep()?.standUs;
  const picked = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => pickLine(trace, holdUs ?? us, about), [about, holdUs]),
  );
  if (picked === undefined) return <Notice>{t('logLine.noPod')}</Notice>;
  return (
    <>
      <LineControls picked={picked} />
      <InScene
        pictures={
          isDetails
            ? []
            : [
                showForm('log', picked.key, {
                  flags: ['reached:search'],
                  following: String(picked.line?.event),
                }),
              ]
        }
      >
        <FollowedLine picked={picked} />
      </InScene>
    </>
  );
}

function LineControls({ picked: { key, number, lineCount } }: { readonly picked: PickedLine }) {
  const t = useText();
  const session = useSession();
  const pods = useThrottledAtPlayhead(podsWithLogs);
  const follow = (position: number) => session.set({ xrayAbout: `${key}#${position}` });
  const nameOf = (pod: string) => pod.slice('pods/'.length);
  return (
    <XrayControls>
      <SubjectPicker
        label={t('logLine.pod')}
        value={nameOf(key)}
        options={[...new Set([...pods, key])].map(nameOf)}
        onChange={(name) => session.set({ xrayAbout: `pods/${name}` })}
      />
      <IconButton
        icon={ChevronLeft}
        label={t('logLine.previous')}
        disabled={number <= 1}
        onClick={() => follow(number - 1)}
      />
      <IconButton
        icon={ChevronRight}
        label={t('logLine.next')}
        disabled={number >= lineCount}
        onClick={() => follow(number + 1)}
      />
      <IconButton
        icon={ChevronsRight}
        label={t('logLine.newest')}
        disabled={number >= lineCount}
        onClick={() => follow(lineCount)}
      />
    </XrayControls>
  );
}

const NO_LINE: PrintedLine = { pod: '', container: '', atUs: 0, text: '' };

function FollowedLine({ picked }: { readonly picked: PickedLine }) {
  const t = useText();
  const step = useInsideStep();
  const { node, line = NO_LINE } = picked;
  const { now: answer, isOutdated } = useServerQuery(PIPELINE, picked.key, { node, line }, step?.standUs);
  if (!answer) return <Notice>{t('discover.asking')}</Notice>;
  const props = { picked, answer, journey: lineJourneyOf(answer) };
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <LineFacts {...props} />
    </>
  );
}
