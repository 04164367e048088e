/** A container's process with its user, between the settings that chose the user and the directories that it may write to. */
import { type Box, column, row, SPACER, text } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import type { Form } from '../../form.ts';
import { connect, ONLY_TURN } from '../../parts/connect.ts';
import { moreBox } from '../../parts/fold.ts';
import { crossFlow, flow, gapBox } from '../../parts/layout.ts';
import { HIGHLIGHT, outlinedIf } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import {
  type Access,
  accessOf,
  type Directory,
  type SecurityContext,
  securityContextOf,
  userName,
} from './access.ts';
import {
  containerBlock,
  imageBox,
  messageBox,
  podFrame,
  podStatusBox,
  statusOf,
} from '../../parts/containers.ts';
import {
  containersOf,
  containerStateOf,
  focusedOn,
  podOnNode,
  type PodOnNode,
  programOf,
} from '../../parts/pod-on-node.ts';

/** Every runtime grants these by default. */
const USUAL_CAPABILITIES = ['CHOWN', 'SETUID', 'KILL'];

const SCALARS = [
  'runAsUser',
  'runAsNonRoot',
  'readOnlyRootFilesystem',
  'fsGroup',
  'privileged',
  'allowPrivilegeEscalation',
] as const;

type Setting = readonly [name: (typeof SCALARS)[number] | 'capabilities.drop', value: string];

function settingsOf({ capabilities, ...context }: SecurityContext): readonly Setting[] {
  return [
    ...SCALARS.flatMap((name): Setting[] =>
      context[name] === undefined ? [] : [[name, String(context[name])]],
    ),
    ...(capabilities?.drop ? [['capabilities.drop', elide(capabilities.drop.join(), 9)] as const] : []),
  ];
}

/** A step marks a setting with a subject such as `with:fsGroup`, and the image with `with:image`. */
function specBox(reading: Reading, own: PodOnNode, { imageUser }: Access, sketch: Sketch): Box {
  const [{ t }, { scale, isNarrow }] = [reading, sketch];
  const setting = ([name, value]: Setting) => {
    const isMarked = reading.has(`with:${name}`);
    const size = isMarked ? Math.min(scale.subject, 20) : scale.label;
    return row(
      { gap: scale.gap, padding: [isMarked && !isNarrow ? 4 : 0, 4], ...(isMarked && { paint: HIGHLIGHT }) },
      text(name, { size, colour: INK, isMono: true, isBold: isMarked }),
      SPACER,
      code(value, size),
    );
  };
  const level = (path: 'pod' | 'container', context: SecurityContext = {}) => {
    const settings = settingsOf(context).filter(
      ([name]) => !reading.has('hide:capabilities') || !/capabilities|Privilege/.test(name),
    );
    const { capabilities = {}, ...fields } = context;
    const more = moreBox(
      'settings',
      Object.keys({ ...fields, ...capabilities }).length - settingsOf(context).length,
      scale,
      t,
    );
    return settings.length > 0 || more
      ? [bold(t(`form.security.${path}`), scale.label, 'var(--t2)'), ...settings.map(setting), more]
      : [];
  };
  const lines = [
    ...level('pod', own.pod.spec.securityContext),
    ...level('container', own.main.securityContext),
  ];
  const record = paper(
    { ...own, kind: 'Pod' },
    scale,
    ...(lines.length > 0 ? lines : [word(t('form.security.unset'), scale.label)]),
  );
  const user = imageUser === undefined ? '?' : userName(imageUser);
  return column(
    { gap: scale.gap * 1.5, width: isNarrow ? 0 : scale.label * 21.8 },
    { ...record, id: recordId('spec'), grow: 1 },
    outlinedIf(
      reading.has('with:image'),
      panel(
        { id: 'image-card', evidence: own.onNode, padding: scale.gap },
        scale,
        crossFlow(
          sketch,
          { align: 'centre', justify: 'centre', gap: isNarrow ? scale.subject : 0 },
          imageBox(own.main.image ?? '', own.colour, scale),
          code(`USER ${user}`, scale.subject),
        ),
      ),
    ),
  );
}

function processBox(reading: Reading, own: PodOnNode, { user }: Access, { scale }: Sketch): Box {
  const isBare = reading.has('hide:states');
  const { state, note } = isBare
    ? ({ state: 'starting', note: '?' } as const)
    : containerStateOf(own, reading);
  const { runAsUser, capabilities } = securityContextOf(own);
  const name = user === undefined || (isBare && runAsUser === undefined) ? '?' : userName(user);
  const colour = name === 'root' ? TONES.warning : INK;
  const card = (...content: readonly Box[]) =>
    centred({ padding: [scale.gap / 2, scale.gap], paint: surface(GROUND, { stroke: LINE }) }, ...content);
  const { drop, add = [] } = capabilities ?? {};
  const dropped = (drop?.includes('ALL') ? [...USUAL_CAPABILITIES, '…'] : drop)?.filter(
    (one) => !add.includes(one),
  );
  const struck = (one: string) =>
    text(elide(one, 12), { size: scale.label, colour: 'var(--t2)', isMono: true, isStruck: one !== '…' });
  const title =
    containersOf(own.pod).length > 1 ? own.main.name : programOf(own.main.image).replace(/-.*/, '');
  return containerBlock(
    { name: elide(title, 9), colour: own.colour, state, note, evidence: own.onNode },
    scale,
    { id: 'process', width: scale.subject * 6, gap: scale.gap },
    card(
      row(
        { gap: 5 },
        icon('authentication', scale.subject, colour),
        word(reading.t('form.security.user'), scale.label, 'var(--t2)'),
      ),
      code(elide(name, 8), scale.subject * 1.4, colour),
    ),
    dropped &&
      !reading.has('hide:capabilities') &&
      card(
        word(reading.t('form.security.capabilities'), scale.label, 'var(--t2)'),
        ...(dropped.length > 4 ? [...dropped.slice(0, 3), '…'] : dropped).map(struck),
      ),
  );
}

function directoryBox(
  { path, note, isVolume, isWritable, hasFailed }: Directory,
  isBare: boolean,
  { scale, isNarrow }: Sketch,
): Box {
  const colour = isBare ? QUIET : hasFailed ? TONES.bad : isWritable ? TONES.good : QUIET;
  const symbol = isVolume ? 'volume' : isWritable || isBare ? 'file' : 'lock';
  return row(
    {
      id: `directory:${path}`,
      grow: 1,
      gap: scale.gap,
      padding: [2, scale.gap],
      paint: surface(isBare ? GROUND : tint(colour, 0.12), { stroke: colour, strokeWidth: 2, radius: 9 }),
    },
    icon(symbol, scale.subject * (isNarrow ? 1 : 1.3), colour),
    column({}, code(elide(path, 16), scale.subject), word(elide(note, 24), scale.label, 'var(--t2)')),
  );
}

function drawWrites(
  { t }: Reading,
  { onNode }: PodOnNode,
  { directories, problem }: Access,
  isRunning: boolean,
  sketch: Sketch,
): void {
  const verb = (name: 'write' | 'canWrite') => (sketch.isNarrow ? '' : t(`form.security.${name}`));
  for (const { path, isWritable, hasFailed } of directories) {
    const to = `directory:${path}`;
    if (hasFailed)
      connect(sketch, 'process', to, {
        colour: TONES.bad,
        evidence: problem?.evidence,
        verb: verb('write'),
        fails: true,
        turn: ONLY_TURN,
      });
    else if (isWritable && isRunning)
      connect(sketch, 'process', to, { colour: TONES.good, evidence: onNode, verb: verb('canWrite') });
  }
}

/** A container that fails, or else one with settings of its own. */
function focusOf(reading: Reading, own: PodOnNode): PodOnNode {
  const set = own.main.securityContext ? own : focusedOn(own, (one) => one.securityContext !== undefined);
  return focusedOn(set, ({ name }) => containerStateOf(own, reading, name).state === 'failing');
}

/** For a Pod with a security context, or a step that asks for it. */
export const securityForm: Form<Reading> = (reading) => {
  const found = podOnNode(reading);
  // Here colour means allowed or denied, and some app colours are close to those.
  const own = found && { ...focusOf(reading, found), colour: TONES.plain };
  const context = own && securityContextOf(own);
  if (!own || !context || (settingsOf(context).length === 0 && !reading.has('with:security')))
    return undefined;
  const [access, isBare] = [accessOf(reading, own), reading.has('hide:states')];
  const status = statusOf(own);
  const isRefused = status.text.endsWith('CreateContainerConfigError');
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const pod = podFrame(
      own,
      sketch,
      { id: 'pod', status: !isBare && podStatusBox(status, own, scale) },
      row(
        { grow: 1, align: 'stretch', gap: scale.subject * (isNarrow ? 3 : 4.4) },
        processBox(reading, own, access, sketch),
        column(
          { grow: 1, gap: scale.gap, evidence: own.onNode },
          ...access.directories.map((one) =>
            outlinedIf(
              one.isVolume && reading.has('with:volume'),
              directoryBox(one, isBare || isRefused, sketch),
            ),
          ),
          moreBox('mounts', access.foldedMountCount, scale, reading.t),
        ),
      ),
      moreBox('containers', containersOf(own.pod).length - 1, scale, reading.t),
    );
    sketch.fill(
      column(
        { gap: scale.gap * 1.5 },
        flow(sketch, { grow: 1 }, specBox(reading, own, access, sketch), gapBox(sketch, 3.6, 0.4), pod),
        access.problem && !isBare && messageBox(access.problem, sketch),
      ),
    );
    if (isBare) return;
    drawWrites(reading, own, access, containerStateOf(own, reading).state === 'ready', sketch);
    if (isNarrow) return;
    connect(
      sketch,
      context.runAsUser === undefined ? 'image-card' : recordId('spec'),
      isRefused ? 'pod' : 'process',
      {
        colour: isRefused ? TONES.bad : REQUEST_COLOUR,
        verb: reading.t(isRefused ? 'form.connection.refused' : 'form.security.user'),
        evidence: own.onNode,
        fails: isRefused,
      },
    );
  };
};
