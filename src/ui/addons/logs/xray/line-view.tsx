import { ChevronLeft, ChevronRight, ChevronsRight } from 'lucide-react';
import { useCallback } from 'react';
import type { LogLineAnswer, LogLineQuery, PrintedLine } from '../../../../protocol/addons/logs.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import type { QueryAdapter } from '../../../widgets/server-query/query-runner.ts';
import { useServerQuery } from '../../../widgets/server-query/use-server-query.ts';
import { SubjectPicker, Stages } from '../../../widgets/stages/stages.tsx';
import { XrayControls } from '../../../xray/frame/view-switch.tsx';
import { LogstashStage, SearchStage, ShardStage } from './central-stages.tsx';
import { lineJourneyOf } from './line-model.ts';
import { FilebeatStage, FileStage, OutputStage } from './node-stages.tsx';
import { type PickedLine, pickLine, podsWithLogs } from './pick-line.ts';

const PIPELINE: QueryAdapter<LogLineQuery, LogLineAnswer> = {
  commandOf: (question) => ({ kind: 'ask-log-line', question }),
  answerIn: (update) => (update.kind === 'log-line' ? update.answer : undefined),
};

/** One log line on its way from a container to a search result. */
export function LineView({ about }: { readonly about: string }) {
  const t = useText();
  const picked = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => pickLine(trace, us, about), [about]),
  );
  if (picked === undefined) return <Notice>{t('logLine.noPod')}</Notice>;
  return (
    <>
      <LineControls picked={picked} />
      <LineStages picked={picked} />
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

function LineStages({ picked }: { readonly picked: PickedLine }) {
  const t = useText();
  const { node, line = NO_LINE } = picked;
  const { now: answer, isOutdated } = useServerQuery(PIPELINE, picked.key, { node, line });
  if (!answer) return <Notice>{t('discover.asking')}</Notice>;
  const props = { picked, answer, journey: lineJourneyOf(answer) };
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <Stages label={t('logLine.view.line')}>
        <OutputStage {...props} />
        <FileStage {...props} />
        <FilebeatStage {...props} />
        <LogstashStage {...props} />
        <ShardStage {...props} />
        <SearchStage {...props} />
      </Stages>
    </>
  );
}
