import { ChevronLeft, ChevronRight, ChevronsRight } from 'lucide-react';
import { useCallback } from 'react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { showForm } from '../../../narration/direction.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Notice } from '../../../widgets/server-query/query-panel.tsx';
import { SubjectPicker } from '../../../widgets/stages/stages.tsx';
import { InScene } from '../../../inside/frame/in-scene.tsx';
import { XrayControls } from '../../../inside/frame/view-switch.tsx';
import { type PickedLine, pickLine, podsWithLogs } from './pick-line.ts';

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
      <InScene
        pictures={[
          showForm('log', picked.key, { flags: ['reached:search'], following: String(picked.event) }),
        ]}
      />
    </>
  );
}

function LineControls({ picked: { key, number, lineCount } }: { readonly picked: PickedLine }) {
  const t = useText();
  const session = useSession();
  const pods = useThrottledAtPlayhead(podsWithLogs);
  const follow = (position: number) => setInside(session, { about: `${key}#${position}` });
  const nameOf = (pod: string) => pod.slice('pods/'.length);
  return (
    <XrayControls>
      <SubjectPicker
        label={t('logLine.pod')}
        value={nameOf(key)}
        options={[...new Set([...pods, key])].map(nameOf)}
        onChange={(name) => setInside(session, { about: `pods/${name}` })}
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
