/* oxlint-disable import/default -- the linter reads a ?raw import of a .js file as a module */
import { createElement, Fragment } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead } from '../../../session/hooks.ts';
import { controllerDetailAt } from '../../../trace/js-controller.ts';
import type { ExtensionView } from '../extension-view.ts';
import { annotationsOf } from './annotations.ts';
import { api, examples } from './api.ts';
import starter from './examples/starter.js?raw';
import { FaultTests } from './faults/fault-tests.tsx';
import { leaveReplay } from './faults/leave-replay.ts';
import { Results } from './results.tsx';
import { starterCrdTrials } from './starter-crd.ts';

export const controllerView: ExtensionView = {
  examples,
  starter,
  trialsFor: (source, example, facts) => example?.trials ?? starterCrdTrials(source, facts),
  api,
  objectKinds: { deploy: 'Deployment', deployment: 'Deployment', rs: 'ReplicaSet', pod: 'Pod' },
  useAnnotations: ({ name }) => {
    const detail = useAtPlayhead((trace, us) => controllerDetailAt(trace, name, us));
    return annotationsOf(useText(), detail);
  },
  beforeLoad: leaveReplay,
  Results: (props) =>
    createElement(Fragment, null, createElement(Results, props), createElement(FaultTests, props)),
};
