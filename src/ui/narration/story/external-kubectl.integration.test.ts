import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import { PORT_HEADER, TUNNEL_HEADER } from '../../../protocol/external-client.ts';
import { openStoryHarness } from './testing/story-harness.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const CREATE = `${DEPLOYMENTS}?fieldManager=kubectl-create&fieldValidation=Strict`;
const SHOP = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'shop' },
  spec: {
    selector: { matchLabels: { app: 'shop' } },
    template: {
      metadata: { labels: { app: 'shop' } },
      spec: { containers: [{ name: 'nginx', image: 'nginx:1.27' }] },
    },
  },
};

let lastId = 0;

function request(command: string, run: string, method: string, uri: string, body?: object): Action {
  lastId += 1;
  const headers = [
    ['accept', 'application/json'],
    ['content-type', 'application/json'],
    ['kubectl-command', command],
    ['kubectl-session', run],
  ] as const;
  const text = body === undefined ? '' : JSON.stringify(body);
  return { kind: 'http', request: { id: lastId, method, uri, headers, body: text } };
}

test('all requests of one real kubectl are told as one line, to its end', () => {
  const play = openStoryHarness();
  play.act(request('kubectl create deployment', 'a', 'GET', '/api?timeout=32s'));
  play.runTo(play.trace.frontierUs + 100_000);
  const storySteps = play.tell(request('kubectl create deployment', 'a', 'POST', CREATE, SHOP), 1);
  expect(storySteps.map((storyStep) => storyStep.what.code)).not.toContain('captions.story.ask.what');
  expect(storySteps.at(-1)).toMatchObject({
    ending: 'done',
    what: { code: 'captions.story.end-workload.what' },
    subject: 'deployments.apps/default/shop',
  });
});

test('a refusal is told by its code, and a question by its answer', () => {
  const play = openStoryHarness();
  play.tell(request('kubectl create deployment', 'a', 'POST', CREATE, SHOP), 1);
  const again = play.tell(request('kubectl create deployment', 'b', 'POST', CREATE, SHOP), 1);
  expect(again.at(-1)).toMatchObject({
    ending: 'refused',
    what: { code: 'captions.story.refused-exists.what' },
  });
  const read = play.tell(request('kubectl get', 'c', 'GET', DEPLOYMENTS), 1);
  expect(read.at(-1)).toMatchObject({
    ending: 'done',
    what: { code: 'captions.story.end-printed.what' },
  });
});

test('an open tunnel is not reported as stuck, and its requests are narrated', () => {
  const play = openStoryHarness();
  play.tell({ kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27', files: {} }, 1);
  const forward = (body: string, ...extra: (readonly [string, string])[]) => {
    lastId += 1;
    const headers = [
      ['kubectl-command', 'kubectl port-forward'],
      ['kubectl-session', 'a'],
      [TUNNEL_HEADER, 'a'],
      ...extra,
    ] as const;
    const uri = '/api/v1/namespaces/default/pods/web/portforward';
    return play.tell({ kind: 'http', request: { id: lastId, method: 'POST', uri, headers, body } }, 1);
  };
  expect(forward('').at(-1)).toMatchObject({
    ending: 'done',
    why: { code: 'captions.story.forward-ready-external.why' },
  });
  const steps = forward('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n', [PORT_HEADER, '80']);
  expect(steps.map(({ what }) => what.code)).toEqual(
    ['sent', 'passed', 'answered'].map((name) => `captions.story.forward-${name}.what`),
  );
});
