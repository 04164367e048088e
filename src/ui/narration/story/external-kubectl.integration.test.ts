import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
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
  expect(storySteps.map((storyStep) => storyStep.what.code)).not.toContain('captions.story.ask-create.what');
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
