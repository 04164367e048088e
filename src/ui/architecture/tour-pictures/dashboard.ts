/** A click in the browser reaches the Dashboard's Pod, which calls the API for the user. */
import type { ProxiedClick } from '../../trace/api-requests/dashboard-click.ts';
import { column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { moreLine } from '../../forms/parts/fold.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { statusBox } from '../../forms/parts/marks.ts';
import { apiserverPanel, FLOOR, nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, code, GROUND, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { closedPod, podId, podInk } from '../../shapes/things/pod.ts';
import { API_COLOUR, middle, SOFT, type TourPod } from './parts.ts';

const ROWS_MAX = 3;

export interface Listing {
  readonly request: ProxiedClick;
  readonly user: string;
  readonly dashboard: TourPod;
  /** The names in the response. */
  readonly rows: readonly string[];
}

export const clickDrawing =
  ({ request, user, dashboard, rows }: Listing, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, path] = [sketch, elide(request.uri.split('?')[0] ?? '', 18)];
    const [isAllowed, look] = [request.code < 300, { colour: API_COLOUR, state: 'ready' } as const];
    const button = centred(
      { id: 'button', padding: [scale.gap, scale.padding], paint: surface('var(--now)', { radius: 10 }) },
      bold(
        path.endsWith('/pods') ? t('architecture.listPods') : (path.split('/').at(-1) ?? ''),
        scale.subject,
        'var(--nowink)',
      ),
    );
    const list = column(
      { id: 'list', gap: 2, padding: scale.gap, cue: 0.95, paint: surface(GROUND) },
      ...rows.slice(0, isNarrow ? 1 : ROWS_MAX).map((name) => code(elide(name, 14), scale.label)),
      moreLine(rows.length - (isNarrow ? 1 : ROWS_MAX), scale, t),
    );
    const browser = panel(
      { id: 'browser' },
      scale,
      titleRow('browser', t('canvas.browser'), scale),
      (isNarrow ? row : column)(
        { gap: scale.padding * 2, padding: scale.padding, grow: 1, paint: FLOOR },
        button,
        list,
      ),
    );
    const block = closedPod(
      dashboard.key,
      look,
      { grow: 1, padding: scale.gap },
      bold('Dashboard', scale.subject, podInk(look)),
      word('Pod', scale.label, podInk(look)),
    );
    const verdict = {
      text: t(`form.dashboard.${isAllowed ? 'passed' : 'failed'}`),
      tone: isAllowed ? 'good' : 'bad',
    } as const;
    const who = (isNarrow ? row : column)(
      { gap: scale.gap, grow: 1, justify: 'centre', align: 'centre' },
      word(t('architecture.signedIn'), scale.label, SOFT),
      code(elide(user, 12), scale.subject, inkOf(API_COLOUR)),
      { ...statusBox(verdict, scale), cue: 0.6 },
    );
    const node = nodePanel(dashboard.node, scale, {}, block);
    sketch.fill(
      middle(
        flow(
          sketch,
          {},
          browser,
          lane(scale.subject * 4.5, 44),
          node,
          lane(scale.subject * 10, 60),
          apiserverPanel(scale, {}, who),
        ),
      ),
    );
    const [pod, answer] = [podId(dashboard.key), TONES[verdict.tone]];
    const trail = (index: number, verb: string, colour: string) => ({
      verb,
      colour,
      turn: { index, count: 3 },
    });
    connect(sketch, isNarrow ? 'browser' : 'button', pod, {
      ...trail(0, t('architecture.click'), API_COLOUR),
      at: isNarrow ? 0.55 : 0.5,
    });
    connect(sketch, pod, 'apiserver', {
      ...trail(1, `${request.method} ${path}`, API_COLOUR),
      at: isNarrow ? 0.03 : 0.2,
    });
    connect(sketch, 'apiserver', pod, {
      ...trail(2, String(request.code), answer),
      at: isNarrow ? 0.72 : 0.75,
    });
    if (!isNarrow) connect(sketch, pod, 'list', { colour: answer, width: 4, span: [0.85, 0.95] });
  };
