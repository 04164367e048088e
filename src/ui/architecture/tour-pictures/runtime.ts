/** The kubelet's two main CRI calls for a new Pod, and what the runtime makes of each. */
import type { Pod } from '../../../kube/types/pod.ts';
import { column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { FLOOR, nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, code, inkOf, surface, tint, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { openPodShape, podInk } from '../../shapes/things/pod.ts';
import { shortImage } from '../../story/poses/names.ts';
import { API_COLOUR, middle, SOFT, type TourPod } from './parts.ts';

const CRI_CALLS = ['RunPodSandbox', 'StartContainer'] as const;

export const startDrawing =
  (pod: TourPod, { spec }: Pod, runtime: string, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, [container]] = [sketch, spec.containers];
    const [ink, padding] = [podInk({ colour: pod.colour, state: 'ready' }), scale.padding];
    const kubelet = panel({ id: 'kubelet', justify: 'centre' }, scale, titleRow('kubelet', 'kubelet', scale));
    const daemon = panel(
      { id: 'runtime', justify: 'centre' },
      scale,
      titleRow('container', runtime, scale),
      (isNarrow ? row : column)(
        { padding: scale.gap, gap: isNarrow ? scale.gap : 0, paint: FLOOR },
        word(t('architecture.image'), scale.label, SOFT),
        code(elide(shortImage(container?.image ?? ''), 14), scale.label),
      ),
    );
    const sandbox = centred(
      { id: 'sandbox', grow: 1, padding, cue: 0.5, paint: surface(tint(pod.colour, 0.22), { radius: 8 }) },
      bold(t('architecture.sandbox'), scale.subject, inkOf(pod.colour)),
      code(`IP ${pod.address}`, scale.label),
    );
    const running = centred(
      { id: 'container', grow: 1, padding, cue: 0.9, paint: surface(inkOf(pod.colour), { radius: 8 }) },
      bold(t('architecture.container'), scale.subject, ink),
      code(elide(container?.name ?? '', 12), scale.label, ink),
    );
    const title = row(
      { gap: scale.gap },
      word('Pod', scale.label, SOFT),
      code(pod.name, scale.subject, inkOf(pod.colour)),
      SPACER,
    );
    const contents = (isNarrow ? row : column)(
      { gap: scale.gap, grow: 1, align: 'stretch' },
      sandbox,
      running,
    );
    const open = column(
      {
        ...openPodShape(pod.key, pod.colour),
        gap: scale.gap,
        padding,
        height: isNarrow ? 0 : scale.subject * 15,
      },
      ...(isNarrow ? [contents, title] : [title, contents]),
    );
    const cri = centred(
      { grow: 1, width: scale.subject * 10, height: 84 },
      !isNarrow && bold('CRI', scale.subject, API_COLOUR),
    );
    const parts = flow(sketch, { grow: 1 }, kubelet, cri, daemon, lane(scale.subject * 4.5, 50), open);
    sketch.fill(middle(nodePanel(pod.node, scale, {}, parts)));
    for (const [index, verb] of CRI_CALLS.entries()) {
      const at = isNarrow ? 0.03 + index * 0.51 : 0.345 + index * 0.435;
      connect(sketch, 'kubelet', 'runtime', { verb, at, colour: API_COLOUR, turn: { index, count: 2 } });
    }
    connect(sketch, 'runtime', 'sandbox', {
      verb: t('architecture.creates'),
      colour: pod.colour,
      width: 4,
      span: [0.4, 0.5],
    });
    connect(sketch, 'runtime', 'container', {
      verb: t('architecture.starts'),
      colour: pod.colour,
      width: 4,
      span: [0.8, 0.9],
    });
  };
