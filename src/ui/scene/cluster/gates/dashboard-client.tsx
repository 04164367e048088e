/** Takes kubectl's place when the request comes from a click: the browser, and the Headlamp Pod that forwards it. */
import type { DashboardClick } from '../../../../protocol/addons/dashboard.ts';
import { bottomOf, centreOf, inflate, point, rect } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Box, Fade, Icon, Label, mix } from '../../shapes/basics.tsx';
import { Badge, Trail } from '../../shapes/component.tsx';
import { BROWSER } from '../model/topology.ts';
import { HEADLAMP, TO_HEADLAMP, WINDOW } from './geometry.ts';

const BUTTON = rect(WINDOW.x + 34, WINDOW.y + 78, WINDOW.width - 68, 36);

interface DashboardClientProps {
  readonly click: DashboardClick;
  readonly colour: string;
  /** Each is 0 to 1: the click, the request's way to the Pod, and its way into kube-apiserver. */
  readonly pressed: number;
  readonly sent: number;
  readonly forwarded: number;
}

export function DashboardClient({ click, colour, pressed, sent, forwarded }: DashboardClientProps) {
  const t = useText();
  const { x, y } = centreOf(HEADLAMP);
  return (
    <>
      <g data-subject={BROWSER}>
        <Box box={WINDOW} radius={14} fill="var(--s2)" stroke="var(--line3)" strokeWidth={1.25} />
        <Icon icon={iconOf(BROWSER)} x={WINDOW.x + 26} y={WINDOW.y + 25} size={20} />
        <Label x={WINDOW.x + 44} y={WINDOW.y + 25} size={23} weight={600}>
          {t('canvas.browser')}
        </Label>
        <Label x={x} y={WINDOW.y + 59} size={22} weight={700} anchor="middle" fill={colour} isMono>
          {shortName(click.on.split('/').at(-1) ?? '', 14)}
        </Label>
        <Fade opacity={Math.ceil(pressed) - pressed}>
          <Box box={inflate(BUTTON, 16 * pressed)} radius={14} fill="var(--now)" />
        </Fade>
        <Box box={BUTTON} fill={mix('var(--s3)', 'var(--now)', Math.ceil(pressed))} />
        <Label
          {...centreOf(BUTTON)}
          size={21}
          weight={600}
          anchor="middle"
          fill={pressed > 0 ? 'var(--nowink)' : undefined}
        >
          {t(`gates.click.${click.do}`)}
        </Label>
      </g>
      <Trail route={TO_HEADLAMP} share={sent} colour={colour} />
      <Badge at={point(x - 26, HEADLAMP.y - 22)} number={1} shown={sent} />
      <Box box={HEADLAMP} fill={mix('var(--s2)', 'var(--t2)', 0.3)} />
      <Label x={x} y={y} size={23} weight={700} anchor="middle" isMono>
        Headlamp
      </Label>
      <Label x={x} y={bottomOf(HEADLAMP) + 18} size={21} anchor="middle" fill="var(--t2)">
        Pod
      </Label>
      <Badge at={point(WINDOW.x + WINDOW.width - 8, y - 26)} number={2} shown={forwarded} />
    </>
  );
}
