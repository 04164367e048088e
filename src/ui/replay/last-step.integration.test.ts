import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { loadDiagnosis } from '../narration/diagnosis-at.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { perform } from '../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../scene/testing/story-problems.ts';
import type { DrawnStep } from '../story/stage-step.ts';
import { actionStory } from './action-story.ts';

await Promise.all([loadCatalog('zh-CN'), loadDiagnosis()]);

const harness = openStoryHarness(42, 'standard+dns+fast-metrics');
const RUN = 'kubectl run tmp --image=busybox:1.36 --rm -it --restart=Never --';
const DENY = `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {run: web}}}}' | kubectl apply -f -`;

perform(harness, 'kubectl run web --image=nginx:1.26 --port=80 --expose');
perform(harness, 'kubectl create deployment api --image=nginx:1.26');

/** The last line is drawn. The cases share one cluster. */
const CASES: readonly (readonly [lines: readonly string[], caption: RegExp, picture: RegExp])[] = [
  [[`${RUN} echo hi`], /temporary Pod tmp/, /deleted.*echo hi exit code 0 .* hi pod "tmp" deleted.*4 delete/],
  [
    [`${RUN} wget -qO- web`],
    /reaches Pod web through Service web/,
    /CoreDNS 10\.96.*rule for Service web.*4 GET 5 200/,
  ],
  [
    [`${RUN} wget -qO- nope`],
    /no Service nope/,
    /NXDOMAIN.*Service nope +not found Services in default: kubernetes, web/,
  ],
  [
    ['kubectl run once --image=busybox:1.36 -it --restart=Never -- echo hi'],
    /exits with code 0/,
    /once Completed/,
  ],
  [
    ['kubectl exec web -- env | grep option'],
    /no line of its output/,
    /\| grep option no line matches.*env not set/,
  ],
  [['kubectl describe pod web | grep -i liveness'], /web has no livenessProbe/, /livenessProbe not set/],
  [['kubectl get pods | grep db'], /no “db”/, /web no “db”/],
  [
    ['kubectl set image pod/web web=nginx:1.27'],
    /image of Pod web to nginx:1.27.*restarts the container/,
    /2 restart/,
  ],
  [
    [`kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`],
    /to NodePort.*kube-proxy/,
    /node IP:\d+ 1 Pod/,
  ],
  [['kubectl label pod web once tier-'], /nothing to change/, /tier not set/],
  [['kubectl rollout undo deployment/api --to-revision=7'], /stored revisions: 1\)/, /stored revisions 1 /],
  [
    ['kubectl rollout history deployment/api --revision=1'],
    /template in ReplicaSet api-/,
    /ReplicaSet api-\w+ revision rev 1/,
  ],
  [
    ['kubectl autoscale deployment api --cpu=50% --max=3'],
    /cannot compute the load/,
    /Deployment api requests.cpu not set/,
  ],
  [['kubectl get hpa api'], /becomes one row/, /not read Deployment api requests.cpu not set/],
  [["kubectl exec web -- sh -c 'echo $MODE'"], /does not set MODE/, /env MODE not set/],
  [['kubectl run v1 --image=nginx:1.26 --labels=tier=front'], /creates Pod v1/, /labels tier=front/],
  [['kubectl create configmap c > out.txt'], /ConfigMap c/, /written to out.txt/],
  [
    ['kubectl rollout pause deployment/api', 'kubectl set image deployment/api nginx=nginx:1.27'],
    /api is paused/,
    /^(?=.*paused true)(?=.*Running image nginx:1.26)/,
  ],
  [
    [
      'kubectl create deployment bad --image=nginx:9.91',
      'kubectl rollout status deployment/bad --timeout=3s',
    ],
    /time/,
    /Pod bad-\S+ status (?:ErrImagePull|ImagePullBackOff) image nginx:9.91/,
  ],
  [[DENY, `${RUN} wget -qO- -T 2 web`], /NetworkPolicy drops/, /Dropped by NetworkPolicy deny/],
];

test.each(CASES)('the last step of %s draws its cause', (lines, caption, picture) => {
  const action = lines.map((line) => perform(harness, line)).at(-1) ?? expect.unreachable();
  for (const t of [translatorFor('en'), translatorFor('zh-CN')]) {
    const steps = actionStory(harness.trace, action, t);
    expect.soft(storyProblems(steps, t)).toEqual([]);
    if (t.locale !== 'en') continue;
    const { what, why, draw } = steps.at(-1) as DrawnStep;
    expect.soft(`${t.say(what)} ${t.say(why)}`).toMatch(caption);
    expect.soft(textsOf(drawingFrameOf(draw, AREAS.wide, true)).join(' ')).toMatch(picture);
  }
});

test('a picture that has no room on a low canvas is drawn larger, for the camera to zoom out', () => {
  const action = perform(harness, 'kubectl create deployment low --image=nginx:1.27');
  const { draw } = actionStory(harness.trace, action, translatorFor('en')).at(-1) as DrawnStep;
  for (const width of [320, 500, 630, 800, 1200])
    for (const height of [120, 200, 330])
      expect
        .soft(textsOf(drawingFrameOf(draw, { width, height }, true)), `${width}×${height}`)
        .not.toEqual([]);
});
