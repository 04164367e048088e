/** A request that gets no response: how far the connection got, and the state of the server. */
import { type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import { KUBECONFIG } from '../../../protocol/kubeconfig.ts';
import { type ConnectionFailure, type MissingConfig, resultsOf } from '../../../protocol/program-call.ts';
import { abbreviateHome } from '../../../protocol/terminal.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { lerpPoint } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  centred,
  code,
  failureMark,
  icon,
  INK,
  inkOf,
  noteBox,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { cueOf, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { linesOf } from '../parts/output.ts';
import { clusterAt, drawPlaces, foldedNodesWidthOf, isDown } from '../parts/places.ts';
import { answeredAtUs, citedClientOf, type Picture } from '../parts/shot.ts';
import { clientPanel, commandBox } from '../parts/terminal.ts';
import { caption, type Named } from '../parts/texts.ts';
import { REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { codeLine, documentBox, lettersIn, messageBox, textSizeOf } from './boxes.ts';

const PHASES = ['tcp', 'tls', 'http'] as const;
const ADDRESS_LETTERS_MAX = 21;
const TURN = { index: 0, count: 1 };

/** The phase of the connection in which each fails. */
const FAILURES = {
  noConfig: 'tcp',
  address: 'tcp',
  refused: 'tcp',
  unreachable: 'tcp',
  certificate: 'tls',
  handshake: 'tls',
  silent: 'http',
} as const;

interface Attempt {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly client: string;
  readonly command: string;
  readonly failure: ConnectionFailure;
  readonly error: string;
  /** The address that the error names, or empty. */
  readonly address: string;
  readonly missingConfig: MissingConfig | undefined;
  /** What the client has printed about it. */
  readonly report: Evidence;
  /** Its last request. A connection that fails before it has sent one is only in the report. */
  readonly request: Evidence;
}

const isMisaddressed = ({ failure }: Attempt): boolean => failure === 'address' || failure === 'noConfig';

function phasesBox({ failure, t }: Attempt, scale: Scale): Box {
  const failed = PHASES.indexOf(FAILURES[failure]);
  return column(
    { gap: 3 },
    ...PHASES.map((phase, i) => {
      const colour = i < failed ? TONES.good : i === failed ? TONES.bad : QUIET;
      const result = [
        i === failed && bold(t(`replay.unanswered.${failure}.note`), scale.label, inkOf(colour)),
        i === failed && failureMark(scale.label + 2),
        i < failed && icon('good', scale.label + 2, colour),
        i > failed && word(t('replay.stages.unreached'), scale.label),
      ];
      return row(
        { gap: scale.gap, padding: [scale.gap, scale.padding], paint: surface(tint(colour, 0.1)) },
        bold(t(`replay.unanswered.${phase}`), textSizeOf(scale), i > failed ? QUIET : INK),
        SPACER,
        row({ gap: 5, cue: cueOf(TURN) }, ...result),
      );
    }),
  );
}

function serverBox(attempt: Attempt, scale: Scale): Box {
  const { cluster, t, failure } = attempt;
  const isBroken = isDown(cluster, APISERVER);
  const isFine = isMisaddressed(attempt) || failure === 'certificate';
  const note = isBroken
    ? ({
        text: t(failure === 'refused' ? 'replay.down' : 'replay.unanswered.mute'),
        tone: 'bad',
        icon: 'fault',
      } as const)
    : isFine
      ? ({ text: t('replay.unanswered.running'), tone: 'good' } as const)
      : ({ text: t('replay.unanswered.mute'), tone: 'warning' } as const);
  return apiserverPanel(
    scale,
    { isBroken, width: scale.subject * 12 },
    row({}, noteBox(note, scale.subject)),
    isMisaddressed(attempt) && codeLine(KUBECONFIG.server, textSizeOf(scale), scale.subject * 12, INK, true),
  );
}

/** The server that the kubeconfig names, or the file that is missing. */
function kubeconfigBox(attempt: Attempt, scale: Scale, width: number): Box {
  const { t, failure, address, missingConfig } = attempt;
  const line = { path: 'server', indent: 0, isMarked: isMisaddressed(attempt) };
  if (missingConfig === undefined) {
    const text = `server: ${failure === 'noConfig' ? t('replay.sent.missing') : address}`;
    return documentBox('kubeconfig', [{ ...line, text }], scale, width, 0);
  }
  const title = `${missingConfig.isFromVariable ? '$KUBECONFIG' : 'kubeconfig'}: ${t('replay.local.absent')}`;
  const letters = lettersIn(width - 3 * scale.subject, textSizeOf(scale));
  const text = elide(abbreviateHome(missingConfig.path), letters);
  return documentBox(title, [{ ...line, text }], scale, width, 0);
}

/** Where the arrow ends. A wrong address is a place of its own, of which a small picture shows only the port. */
function deadEndBox(attempt: Attempt, { scale, area, isNarrow }: Sketch): Box {
  const mark = outcomeMark(false, scale.subject * 1.4);
  if (!isMisaddressed(attempt)) return mark;
  const { address, report } = attempt;
  const port = /:\d+$/.exec(address)?.[0] ?? '';
  const text = isNarrow || area.width >= 1000 ? elide(address, ADDRESS_LETTERS_MAX) : port;
  const paint = surface(tint(TONES.bad, 0.06), { stroke: TONES.bad, isDashed: true, radius: 8 });
  const options = { gap: 4, padding: scale.gap, paint, evidence: report };
  return (isNarrow ? row : centred)(options, mark, text !== '' && code(text, scale.label));
}

const drawingOf =
  (attempt: Attempt): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, client, command, failure, error, address, report, request } = attempt;
    const verb = t(FAILURES[failure] === 'http' ? 'replay.sent.request' : 'replay.unanswered.connect');
    const apiserver = serverBox(attempt, scale);
    const deadEnd = deadEndBox(attempt, sketch);
    const size = isNarrow ? deadEnd.height : deadEnd.width;
    const gap = isMisaddressed(attempt) && !isNarrow ? scale.subject : 0;
    const inlet = roomFor(sketch, verb) + size + gap + scale.subject * (isNarrow ? 0.2 : 1.6);
    const width = isNarrow
      ? area.width
      : Math.max(scale.subject * 20, area.width - inlet - foldedNodesWidthOf(sketch) - apiserver.width - 12);
    const inner = width - 2 * scale.padding;
    drawPlaces(sketch, {
      cluster,
      t,
      client: clientPanel(
        client,
        scale,
        { width },
        commandBox({ name: client, command }, scale, inner),
        address !== '' && { ...kubeconfigBox(attempt, scale, inner), evidence: report },
        { ...phasesBox(attempt, scale), evidence: report },
        error !== '' && messageBox({ lead: '', reason: error }, scale, inner, scale.subject * 6),
      ),
      apiserver,
      inlet,
    });
    const [from, to] = wayBetween(sketch.rectOf('client'), sketch.rectOf('apiserver'));
    const before = (distance: number) => lerpPoint(to, from, (distance + gap) / (inlet + 6));
    sketch.trail('request', [from, before(size + 10)], {
      ...TURN,
      verb,
      evidence: request,
      colour: REQUEST_COLOUR,
      at: lerpPoint(from, before(size + 20), 0.5),
    });
    sketch.label('failure', { ...deadEnd, cue: cueOf(TURN) }, before(size / 2 + 9));
  };

function whyOf({ failure, missingConfig }: Attempt): Named<'why'> {
  if (missingConfig === undefined) return `unanswered.${failure}`;
  return missingConfig.isFromVariable ? 'unanswered.noListedFile' : 'unanswered.noConfigFile';
}

export const unansweredPicture: Picture = (exchange, command, t) => {
  const atUs = answeredAtUs(exchange, command);
  const error = linesOf(exchange.output).findLast(({ isError }) => isError)?.text ?? '';
  const client = citedClientOf(exchange, command);
  const {
    failure = 'silent',
    address = '',
    missingConfig,
  } = resultsOf(exchange.run, 'no-connection').at(-1) ?? {};
  const report = observed(command.prompt, ...exchange.output);
  const attempt = {
    cluster: clusterAt(command.trace, atUs),
    t,
    client: client.value,
    command: command.prompt.text,
    failure,
    error,
    address,
    missingConfig,
    report,
    request: observedAll([exchange.calls.at(-1)?.request]) ?? report,
  };
  const name = `unanswered.${failure}` as const;
  return [
    { atUs, chapter: 'request', ...caption(name, whyOf(attempt), { client }), draw: drawingOf(attempt) },
  ];
};
