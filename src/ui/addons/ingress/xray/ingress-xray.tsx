import '../texts.ts';
import { type ReactNode, useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { FlowArrow, FlowCanvas } from '../../../widgets/flow/flow.tsx';
import { useXrayView, XrayViewSwitch } from '../../../xray/frame/view-switch.tsx';
import { GenericXray } from '../../../xray/generic/generic-xray.tsx';
import { Backends } from './backends.tsx';
import css from './ingress-xray.module.css';
import { Layers } from './layers.tsx';
import { RequestCard } from './request-card.tsx';
import { routingAt } from './routing-model.ts';
import { RuleTable } from './rule-table.tsx';

const VIEWS = ['routing', 'layers', 'details'] as const;

export function IngressXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`ingress.view.${id}`)} />
      {view === 'details' ? <GenericXray part={part} /> : <Picture part={part} view={view} />}
    </>
  );
}

function Picture({ part, view }: { readonly part: string; readonly view: 'routing' | 'layers' }) {
  const t = useText();
  const about = useSessionState((state) => state.xrayAbout);
  const routing = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => routingAt(trace, us, part, about), [part, about]),
  );
  if (routing === null)
    return (
      <FlowCanvas className={css.stopped}>
        <StatusGlyph status="stopped" size={20} word={t('ingress.stopped')} />
        <p>{t('ingress.stopped.why')}</p>
      </FlowCanvas>
    );
  if (view === 'layers') return <Layers routing={routing} />;
  const { request, rules, backends } = routing;
  const isCrowded = rules.length > 3 || backends.length + backends.flatMap(({ pods }) => pods).length > 5;
  return (
    <FlowCanvas className={isCrowded ? css.routing : `${css.routing} ${css.roomy}`}>
      <RequestCard routing={routing} />
      <div className={css.link}>
        <FlowArrow wire="packet" state={request === null ? 'ahead' : 'done'} />
        <FlowArrow wire="packet" direction="left" state={request?.code ? 'done' : 'ahead'} />
      </div>
      <RuleTable routing={routing} part={part} />
      <Backends routing={routing} />
    </FlowCanvas>
  );
}
