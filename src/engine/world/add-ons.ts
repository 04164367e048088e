/** The tables that a world derives from the descriptors in addons/index.ts. */
import { named } from '../../base/graph/named-values.ts';
import { fail } from '../../base/assert.ts';
import type { AddOnAnswer, AddOnQuery } from '../../protocol/addons/queries.ts';
import type { AddOn, AddOnPreset, AddOnPresetName, AddOnProgram } from '../addons/descriptor.ts';
import * as descriptors from '../addons/index.ts';
import type { Catalogue } from '../os/catalogue.ts';
import type { DynamicComponent } from '../sim/part.ts';
import type { ActionRouter } from '../sim/simulator-core.ts';
import type { Simulator } from '../sim/simulator.ts';
import type { AddOnDenial } from '../wires/admission.ts';
import type { ProgramConfig } from '../wires/program.ts';
import type { Topology } from './topology.ts';

const ADD_ONS: readonly AddOn[] = Object.values(descriptors);

const PRESETS = new Map(ADD_ONS.flatMap(({ presets }) => Object.entries(presets)));

export const ADD_ON_PROGRAMS = ADD_ONS.flatMap(({ programs = [] }) => programs);

export const ADD_ON_CATALOGUE: Catalogue = named('ADD_ON_CATALOGUE', {
  images: new Map(ADD_ONS.flatMap(({ images = [] }) => images).map((image) => [image.repository, image])),
  programs: new Map(ADD_ON_PROGRAMS.map((program) => [program.binary, program])),
});

/** The add-on's part that a component of the shared kind `process` runs, if any. */
export function addOnProcessOf({ config }: DynamicComponent): AddOnProgram['part'] {
  const name = (config as ProgramConfig).argv[0]?.split('/').pop();
  return ADD_ON_PROGRAMS.find(({ binary, part }) => binary === name && part?.kind === 'process')?.part;
}

export const PRELOADED_ADD_ON_IMAGES = ADD_ONS.flatMap(({ preloadedImages = [] }) => preloadedImages);

/** Skips the names that are only settings, such as `ipvs`. */
export const addOnPresetsOf = (names: readonly AddOnPresetName[]): readonly AddOnPreset[] =>
  names.flatMap((name) => PRESETS.get(name) ?? []);

/** The add-ons that a cluster starts with, in the order of installation. */
export const addOnsIn = ({ addOns, members }: Topology): readonly AddOnPreset[] =>
  addOnPresetsOf(members === undefined ? addOns : ['federation']);

export const browserIn = (topology: Topology): AddOnPreset['browser'] =>
  addOnsIn(topology).find(({ browser }) => browser !== undefined)?.browser;

const DENIALS = ADD_ONS.flatMap(({ denialOf }) => denialOf ?? []);

export const addOnDenialOf: AddOnDenial = (object, objectsOf) =>
  DENIALS.map((denialOf) => denialOf(object, objectsOf)).find(Boolean);

export const routeAddOnAction: ActionRouter = (action) =>
  ADD_ONS.flatMap(({ routeAction }) => routeAction?.(action) ?? [])[0];

export const answerAddOnQuery = (query: AddOnQuery, simulator: Simulator): AddOnAnswer =>
  ADD_ONS.flatMap(({ answerQuery }) => answerQuery?.(query, simulator) ?? [])[0] ??
  fail(`an add-on answers the query "${query.kind}"`);
