/** What the locator says about a form. It follows from the form's declaration. */
import type { Translate } from '../kit/i18n.ts';
import type { Location } from '../shapes/sketch.ts';
import { formNamed } from './catalog.ts';
import { PLACES } from './declare.ts';
import './texts.ts';

const FIRST_ADD_ON = PLACES.indexOf('coredns');

export function locationOf(name: string, t: Translate): Location | undefined {
  const form = formNamed(name);
  const place = form?.isMap ? undefined : form?.place;
  return (
    place && {
      place,
      isAddOn: PLACES.indexOf(place) >= FIRST_ADD_ON,
      heading: t('locator.heading'),
      name: t(`locator.place.${place}`),
      planeTitle: t('locator.place.control-plane'),
      nodesTitle: t('locator.nodes'),
      addOnsTitle: t('locator.addOns'),
    }
  );
}
