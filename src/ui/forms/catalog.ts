import * as all from './all-forms.ts';
import { PLACES } from './declare.ts';

export type DefinedForm = (typeof all)[keyof typeof all];
export type FormName = DefinedForm['name'];

/** In the order of their places. */
export const FORMS: readonly DefinedForm[] = Object.values(all).toSorted(
  (a, b) =>
    PLACES.indexOf(a.place) - PLACES.indexOf(b.place) || Number(a.name > b.name) - Number(a.name < b.name),
);

export const formNamed = (name: string): DefinedForm | undefined => FORMS.find((form) => form.name === name);
