/** `kubectl proxy` has opened its port, and nothing has used it yet. */
import { type Evidence, inferred } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, code, GROUND, icon, INK, QUIET, surface, word } from '../../shapes/basics.ts';
import { gateBox } from '../../shapes/control-plane/apiserver.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import type { Run } from '../command/runs.ts';
import type { OutputLine } from '../parts/output.ts';
import { drawPlaces, INSET } from '../parts/places.ts';
import { clientPanel, outputBox } from '../parts/terminal.ts';
import { absencePill } from '../parts/trails.ts';

const curlOf = (address: string): string => `curl ${address.replace('[::]', 'localhost')}/api`;

function callerBox(address: string, t: Translate, { scale }: Sketch): Box {
  const paint = surface(GROUND, { stroke: QUIET, strokeWidth: 1.6, isDashed: true, radius: 12 });
  return centred(
    { id: 'caller', padding: scale.padding, paint },
    word(t('replay.local.proxy.caller'), scale.label, 'var(--t2)'),
    code(curlOf(address), scale.subject),
  );
}

export const proxyDrawing =
  (
    address: string,
    { flags }: Run,
    lines: readonly OutputLine[],
    report: Evidence,
    cluster: Snapshot,
    t: Translate,
  ): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const width = isNarrow ? area.width : Math.min(scale.subject * 24, area.width * 0.42);
    const source = 'token' in flags ? 'token' : 'kubeconfig';
    const port = row(
      {
        id: 'port',
        evidence: report,
        padding: [3, 12],
        paint: surface(GROUND, { stroke: INK, strokeWidth: 2, radius: 16 }),
      },
      code(address, scale.subject),
    );
    const proxy = clientPanel(
      'kubectl proxy',
      scale,
      { id: 'proxy', width },
      row({ justify: 'centre' }, port),
      row(
        { gap: scale.gap, padding: scale.gap, paint: INSET },
        icon('file', scale.subject, INK),
        column(
          {},
          bold(t('replay.local.proxy.credentials'), scale.subject),
          word(t(`replay.local.proxy.${source}`), scale.label, 'var(--t2)'),
        ),
      ),
      outputBox({ lines, t }, scale, { width: width - 2 * scale.padding, height: scale.subject * 4 }),
    );
    const pill = absencePill(t('replay.local.proxy.waiting'), scale);
    const client = column(
      { id: 'client' },
      callerBox(address, t, sketch),
      row({ height: scale.subject * 1.6 }),
      proxy,
    );
    const gates = (['authentication', 'authorization'] as const).map((gate) =>
      row(
        { gap: scale.gap * 2, padding: isNarrow ? 0 : scale.gap },
        gateBox(gate, 'plain', scale.label),
        column(
          {},
          bold(t(`replay.stages.${gate}`), scale.label),
          word(t(`replay.local.proxy.${gate}`), scale.label, 'var(--t2)'),
        ),
      ),
    );
    const apiserver = apiserverPanel(scale, { width: area.width > 1000 ? area.width * 0.35 : 0 }, ...gates);
    const inlet = (isNarrow ? pill.height : pill.width) + 40;
    drawPlaces(sketch, { cluster, t, client, apiserver, subjects: [], inlet });
    const [target, server] = [sketch.rectOf('port'), sketch.rectOf('apiserver')];
    const { x } = centreOf(target);
    const waiting = { colour: QUIET, width: 3, evidence: inferred('next-step', [report], curlOf(address)) };
    sketch.wire(
      'call',
      [point(x, bottomOf(sketch.rectOf('caller'))), point(x, sketch.rectOf('proxy').y)],
      waiting,
    );
    const [from, to] = wayBetween(sketch.rectOf('proxy'), server);
    sketch.wire('onward', [from, to], waiting);
    sketch.label('onward', pill, point((from.x + to.x) / 2 - (isNarrow ? 0 : 5), (from.y + to.y) / 2));
  };
