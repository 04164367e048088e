import './texts.ts';
import { Eye } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { SceneToolButton } from '../../../canvas/input/scene-tool-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSlot } from '../../../kit/slot.tsx';
import { isCloseUp } from '../../../session/canvas.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { lessonOf } from '../../../session/place.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { useHasElasticsearch } from '../../../addons/logs/panel/use-has-elasticsearch.ts';
import { useHasPrometheus } from '../../../addons/monitoring/panel/use-has-prometheus.ts';
import { outageAt } from './outage-at.ts';
import css from './outage-button.module.css';

/** How many alerts Alertmanager holds, by its face. */
function alertsAt(trace: TraceWindow, us: number): number {
  const server = trace.dynamicComponents.presentAt(us).find(({ kind }) => kind === 'alertmanager');
  const rows = server === undefined ? [] : (trace.viewStateAt(server.id, us)?.rows ?? []);
  return Number(rows.find(({ name }) => name === 'alertmanagerAlerts')?.value ?? 0);
}

const isTyping = () => document.activeElement?.closest('input, textarea, [contenteditable="true"]') != null;

/**
 * Opens the view by itself when time comes to the instant at which an outage has raised an alert; a lesson
 * says itself what it shows, and who types is left alone.
 */
function useOpensByItself(isBroken: boolean): void {
  const session = useSession();
  const alerts = useThrottledAtPlayhead(alertsAt);
  const before = useRef(alerts);
  useEffect(() => {
    const isNew = before.current === 0 && alerts > 0;
    before.current = alerts;
    const { playing } = session.state;
    const lesson = lessonOf(session.state);
    if (isNew && isBroken && playing && lesson === null && !isCloseUp(session.state) && !isTyping())
      setInside(session, { part: 'outage' });
  }, [alerts, isBroken, session]);
}

/** On the map of a world that somebody watches, once something is broken: leads to what each of them knew. */
export function OutageButton() {
  const t = useText();
  const session = useSession();
  const hasMetrics = useHasPrometheus();
  const hasLogs = useHasElasticsearch();
  const isBroken = useThrottledAtPlayhead((trace, us) => outageAt(trace, us) !== null);
  const slot = useSlot('control:beside-zoom');
  useOpensByItself(isBroken);
  if (!isBroken || !(hasMetrics || hasLogs)) return null;
  const open = () => setInside(session, { part: 'outage' });
  const button = (
    <SceneToolButton icon={Eye} label={t('outage.open')} hint={t('outage.open.why')} onClick={open} />
  );
  return slot === undefined ? <div className={css.corner}>{button}</div> : createPortal(button, slot);
}
