import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import { expected, type Schema } from '../../../base/schema/issue.ts';
import { byKey, dictionary, type Fields, mapping } from '../../../base/schema/mappings.ts';
import { convert, either, integer, list, nonBlankText, number, scalar } from '../../../base/schema/values.ts';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { readClick } from '../../../protocol/addons/dashboard.ts';
import { faultSchema } from './scenario-fault.ts';
import { timeInUs } from './scenario-time.ts';

const CLICK = expected('a dashboard action such as "list pods" or "delete pods/default/web"');

const machine = nonBlankText(expected('a machine name such as node-4'));

const header = v.strictTuple(
  [nonBlankText(expected('a header name')), convert(scalar, String)],
  expected('a name and a value, such as [Host, shop.example]'),
);

const traffic = mapping(
  {
    url: nonBlankText(expected('a URL such as http://192.0.2.10:30080/')),
    perSecond: v.optional(number(0, LIMITS.externalRequestsPerSecond), 0),
    headers: v.optional(list(header, expected('a list such as [[Host, shop.example]]')), []),
  },
  { notMapping: expected('a mapping such as { url: "http://192.0.2.10:30080/", perSecond: 10 }') },
);

const heal = either(
  (value) => value === 'all',
  v.literal('all'),
  integer(-Number.MAX_VALUE, Number.MAX_VALUE, expected('"all" or the number of a fault')),
);

const step = <Entries extends v.ObjectEntries>(
  entries: Entries,
  actionOf: (fields: Fields<Entries>) => Action,
): Schema<JournalEntry> =>
  convert(
    mapping({ at: timeInUs, ...entries }) as Schema<Fields<Entries> & { readonly at: number }>,
    (fields) => ({
      atUs: fields.at,
      action: actionOf(fields),
    }),
  );

export const stepSchema: Schema<JournalEntry> = byKey({
  kubectl: step(
    {
      kubectl: nonBlankText(
        expected('a command line such as "kubectl get pods", in quotes if it contains ": "'),
      ),
      session: v.optional(nonBlankText(expected('a terminal name such as t2')), 't1'),
      files: v.optional(
        dictionary(
          v.string(expected('text: write "|" after the colon')),
          expected('a mapping from file names to their text'),
        ),
      ),
    },
    ({ kubectl, session, files }) => ({ kind: 'kubectl', session, line: kubectl, ...(files && { files }) }),
  ),
  fault: step({ fault: faultSchema }, ({ fault }) => ({ kind: 'fault', fault })),
  heal: step({ heal }, (fields) =>
    fields.heal === 'all' ? { kind: 'heal-all' } : { kind: 'heal', fault: fields.heal },
  ),
  traffic: step({ traffic }, (fields) => ({
    kind: 'traffic',
    traffic: { ...fields.traffic, keptConnections: 0 },
  })),
  dashboard: step(
    { dashboard: convert(nonBlankText(CLICK), (text, report) => readClick(text) ?? report(CLICK)) },
    ({ dashboard }) => ({ kind: 'dashboard', click: dashboard }),
  ),
  'add-machine': step({ 'add-machine': machine }, (fields) => ({
    kind: 'add-machine',
    machine: fields['add-machine'],
  })),
  'remove-machine': step({ 'remove-machine': machine }, (fields) => ({
    kind: 'remove-machine',
    machine: fields['remove-machine'],
  })),
});
