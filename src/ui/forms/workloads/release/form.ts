/** Helm fills a chart's templates with values. The cluster gets the objects, and a Secret for each revision. */
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { isWrite } from '../../../trace/hop-search.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { latestHop, createdAtUs, latestEvidence } from '../../parts/sources.ts';
import { allOf, counted, observed } from '../../../../protocol/evidence.ts';
import { moreLine } from '../../parts/fold.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { bold, code, INK, inkOf, QUIET, type Scale, word } from '../../../shapes/basics.ts';
import { nodeTitle } from '../../../shapes/things/node.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { imageOf, isOutdated, plain, specOf } from '../../../story/poses/fields.ts';
import { stageCountOf } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { arrow, connect } from '../../parts/connect.ts';
import { flow } from '../../parts/layout.ts';
import { outlinedIf, pill, statusBox } from '../../parts/marks.ts';
import { apiserverPanel, panel } from '../../parts/panels.ts';
import { emptyBlock, foldPods, formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { paper, stackedField, stampedIf, widePaper } from '../../parts/records.ts';
import { earlierOf, recordOf } from '../history.ts';
import { declaration } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { clientPanel, drawRendering, type Scene } from './release-client.ts';
import { releaseOf, type Revision } from './release-history.ts';

const STAGES = ['values', 'manifest', 'objects', 'history'] as const;
const PODS_MAX = 4;
const API = 'var(--w-http)';

function revisionPaper(
  { reading }: Scene,
  { key, number, status, chart, restored, evidence }: Revision,
  scale: Scale,
): Box {
  const { t, sinceUs } = reading;
  const isCurrent = status === 'deployed';
  const small = { ...scale, subject: Math.min(22, scale.subject), padding: scale.gap * 1.2 };
  return {
    ...paper(
      {
        key,
        evidence,
        kind: 'Secret',
        name: t('form.release.revision', { n: number }),
        colour: isCurrent ? API : QUIET,
      },
      small,
      code(elide(chart, 12), scale.label, 'var(--t2)'),
      row(
        {},
        statusBox(
          {
            text: elide(status, 12),
            tone: isCurrent ? 'good' : status === 'failed' ? 'bad' : 'plain',
            ...(status === 'superseded' && { icon: 'standby' }),
          },
          isCurrent ? { ...scale, label: Math.min(20, scale.subject) } : scale,
        ),
      ),
    ),
    grow: 1,
    ...(createdAtUs(reading, key) > sinceUs && { cue: restored > 0 ? 0.75 : 0.55 }),
  };
}

function workloadPaper({ reading, workload, stageCount }: Scene, scale: Scale): Box {
  const { cluster, t } = reading;
  if (workload === undefined || stageCount < 3)
    return emptyBlock('release:objects', stageCount < 3 ? '?' : t('form.release.noObjects'), scale, {
      height: scale.subject * 3.3,
    });
  const { key, object } = workload;
  const [colour, isAbsent] = [cluster.colourOf(object), cluster.get(key) === undefined];
  const before = earlierOf(reading, key) ?? object;
  const small = { ...scale, subject: Math.min(20, scale.subject), lettersMax: 20 };
  const { replicas } = specOf(object);
  const fields = [
    ...(replicas === undefined ? [] : [plain('replicas', replicas)]),
    stampedIf(imageOf(before) !== imageOf(object), plain('image', imageOf(object) ?? '')),
  ];
  return {
    ...widePaper(
      { ...recordOf(key, object, colour), evidence: latestEvidence(reading, key, object), isAbsent },
      small,
      Number.POSITIVE_INFINITY,
      ...(isAbsent
        ? [statusBox({ text: t('stage.gone'), tone: 'bad' }, { ...scale, label: small.subject })]
        : fields.map((field) => stackedField(field, colour, small))),
    ),
    cue: 0.55,
  };
}

function clusterColumn(scene: Scene, { scale, isNarrow }: Sketch): Box {
  const { reading, revisions, workload, stageCount, others } = scene;
  const { t, cluster } = reading;
  const shown = stageCount > 3 ? revisions.map((one) => revisionPaper(scene, one, scale)) : [];
  const pods = (workload && stageCount > 2 ? cluster.podsOf(workload.object) : []).map((pod) => ({
    ...formPodOf(pod, reading),
    isOutdated: isOutdated(pod, cluster),
    image: elide(imageOf(pod) ?? '', 12),
  }));
  const [placed, folded] = foldPods(pods, pods.length > PODS_MAX ? PODS_MAX - 1 : PODS_MAX);
  const small = { ...scale, label: Math.max(13, scale.label - 2) };
  const blocks = placed.map((pod) => podBlock(pod, small, pod.image, { padding: [0, scale.gap], cue: 0.8 }));
  return column(
    { grow: 1, gap: scale.label * 1.4 },
    apiserverPanel(
      scale,
      { grow: 1 },
      !isNarrow &&
        row(
          { id: 'release:title', height: scale.label * 1.3 },
          shown.length > 0 &&
            word(t('form.release.history', { name: elide(scene.name, 16) }), scale.label, 'var(--t2)'),
        ),
      row(
        { id: 'release:history', gap: scale.gap, height: scale.subject * 5.4, align: 'stretch' },
        ...shown,
        ...Array.from({ length: 3 - shown.length }, () =>
          row({ grow: 1, width: isNarrow ? 0 : scale.subject * 6.3 }),
        ),
      ),
      row({ grow: 1, height: scale.label * 2 }),
      row(
        { gap: scale.gap },
        outlinedIf(reading.subjects.includes(workload?.key ?? ''), {
          ...workloadPaper(scene, scale),
          grow: 1,
        }),
        stageCount > 2 && moreLine(others, small, t, 'form.release.others'),
      ),
    ),
    panel(
      { id: 'release:nodes', gap: scale.gap / 2 },
      scale,
      !isNarrow && nodeTitle(t('form.nodes'), scale.label),
      row(
        { gap: scale.gap, height: scale.subject * 2.6 },
        ...blocks,
        morePods(folded, small, t),
        blocks.length === 0 &&
          emptyBlock('release:pods', stageCount < 3 ? '?' : t('form.owners.none'), scale, { grow: 1 }),
      ),
    ),
  );
}

/** Only what Helm has written in this step, or what the step points at. */
function drawWrites(
  sketch: Sketch,
  { reading, workload, revisions, stageCount, preparedAtUs, exitedAtUs, evidence: prepared }: Scene,
): void {
  const { t, us, sinceUs, subjects, cluster } = reading;
  const hasWritten = preparedAtUs < us && exitedAtUs > sinceUs;
  const { scale, isNarrow } = sketch;
  const [helm, server] = [sketch.rectOf('helm'), sketch.rectOf('apiserver')];
  const latest = stageCount > 3 ? revisions.at(-1) : undefined;
  const write = (verb: 'apply' | 'store', key: string, id: string, share: number) => {
    const request = latestHop(reading, (hop) => hop.subject === key && hop.from === KUBECTL && isWrite(hop));
    // Helm does not write an object that its new revision leaves as it is.
    if (request === undefined || (verb === 'apply' && request.atUs < preparedAtUs)) return;
    const evidence = observed(request);
    const [{ y }, x] = [centreOf(sketch.rectOf(id)), helm.x + helm.width * share];
    const points = isNarrow
      ? [point(x, bottomOf(helm)), point(x, server.y)]
      : [point(rightOf(helm), y), point(server.x, y)];
    arrow(sketch, `${verb}:${revisions.at(-1)?.number}`, points, {
      colour: API,
      evidence,
      span: [0.3, 0.55],
    });
    if (!isNarrow)
      sketch.place(
        `${verb}:verb`,
        { ...bold(t(`form.release.${verb}`), scale.label, inkOf(API)), evidence, cue: 0.3 },
        point((rightOf(helm) + server.x) / 2, y - scale.label * 1.1),
      );
  };
  if (latest && (hasWritten || subjects.includes(latest.key)))
    write('store', latest.key, 'release:history', 0.3);
  if (workload && stageCount > 2 && cluster.get(workload.key)) {
    if (hasWritten) write('apply', workload.key, recordId(workload.key), 0.7);
    connect(sketch, recordId(workload.key), 'release:nodes', {
      id: 'runs',
      evidence: allOf(
        cluster.evidenceOf(workload.key),
        counted(cluster.podsOf(workload.object).map(citePod)),
      ),
      width: 3,
      colour: cluster.colourOf(workload.object),
      span: [0.6, 0.8],
    });
  }
  const source = revisions.find(({ number }) => number === latest?.restored);
  if (!latest || !source || !hasWritten) return;
  const [from, to] = [sketch.rectOf(recordId(source.key)), sketch.rectOf(recordId(latest.key))];
  const y = bottomOf(from) + scale.label * 1.3;
  const points = [
    point(centreOf(from).x, bottomOf(from)),
    point(centreOf(from).x, y),
    point(centreOf(to).x, y),
    point(centreOf(to).x, bottomOf(to)),
  ];
  const evidence = allOf(source.evidence, latest.evidence, prepared);
  arrow(sketch, 'copy', points, { colour: INK, evidence, span: [0.5, 0.75] });
  sketch.label(
    'copy',
    { ...pill(INK, scale, t('form.release.copy')), evidence, cue: 0.5 },
    point((centreOf(from).x + centreOf(to).x) / 2, y),
  );
}

export const releaseForm = defineForm(declaration, (reading) => {
  const release = releaseOf(reading);
  if (release === undefined) return undefined;
  const stageCount = stageCountOf(reading, STAGES);
  const scene = {
    ...release,
    reading,
    stageCount,
    isLocal: release.preparedAtUs > reading.us,
    isRendered: stageCount > 1 && !reading.has('hide:rendering'),
  };
  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const client = clientPanel(scene, sketch);
    if (scene.isLocal) {
      sketch.fill(client);
      drawRendering(sketch, scene);
      return;
    }
    sketch.fill(
      flow(
        sketch,
        { gap: scale.label * (isNarrow ? 2 : 3.8) },
        { ...client, width: Math.max(client.width, area.width * 0.41) },
        clusterColumn(scene, sketch),
      ),
    );
    drawRendering(sketch, scene);
    drawWrites(sketch, scene);
  };
});
