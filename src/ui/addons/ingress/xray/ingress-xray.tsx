import '../texts.ts';
import { type ReactNode, useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { showForm } from '../../../narration/direction.ts';
import { insideAboutOf } from '../../../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Card } from '../../../inside/generic/card.tsx';
import { InScene } from '../../../inside/frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../../../inside/frame/view-switch.tsx';
import { GenericXray } from '../../../inside/generic/generic-xray.tsx';
import { routingAt } from './routing-model.ts';
import { RuleTable } from './rule-table.tsx';

const VIEWS = ['routing', 'layers', 'details'] as const;
const PICTURES = {
  routing: [showForm('routing', 'ingress')],
  layers: [showForm('routing', 'ingress', { flags: ['with:layers'] })],
  details: [],
} as const;

export function IngressXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`ingress.view.${id}`)} />
      <InScene pictures={PICTURES[view]}>
        <Rules part={part} />
      </InScene>
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}

function Rules({ part }: { readonly part: string }) {
  const t = useText();
  const about = useSessionState(insideAboutOf);
  const routing = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => routingAt(trace, us, part, about), [part, about]),
  );
  if (routing === null)
    return (
      <Card title={t('ingress.stopped')}>
        <p>{t('ingress.stopped.why')}</p>
      </Card>
    );
  return <RuleTable {...{ routing, about }} />;
}
