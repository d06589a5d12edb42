import { activeSettings, commandSettings, type Setting } from '../addresses.js';
import { isUnknown } from '../aws/references.js';
import { valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { at, entries, isFields, stringsIn, text, texts } from '../data.js';
import { withTemplates } from './properties.js';

const VARIABLES = 'appsettings environmentvariables envvars envvariables runtimeenvvariables';
const SECRET_VARIABLES = 'secureenvironmentvariables envsecretvars';
const LISTS = 'env connectionstring secretenvironmentvariables';
const SCRIPTS = 'customdata userdata metadatastartupscript startupscript startup-script user-data gce-container-declaration';
const MOUNTS = 'cloudsqlinstance run.googleapis.com/cloudsql-instances gcs nfs storagename sharename';

/** The variables, secrets, arguments, start scripts and volumes of a program. */
export function settingsOf(program: Resource, resources: Resources): Setting[] {
  const setting = (key: string, value: unknown, secret = false): Setting => ({
    key: isUnknown(key) || key === '' ? 'environment' : key,
    value: stringsIn(value).join(' '),
    secret,
  });
  // A Container App lists its secrets apart from the variables that use them.
  const secrets = new Map(valuesOf(program, 'secret secrets').map((each) => [text(each, 'name'), each]));
  const item = (each: unknown): Setting => {
    if (!isFields(each)) return setting('', each);
    const stored = each.secretname ? secrets.get(text(each, 'secretname')) : undefined;
    const value =
      stored === undefined
        ? [each.value, each.valuesource, each.valuefrom, each.secret]
        : [at(stored, 'value'), at(stored, 'keyvaultsecretid')];
    return setting(text(each, 'name') || text(each, 'key'), value, !each.value);
  };
  const map = (each: unknown, secret: boolean): Setting[] => {
    if (!isFields(each) || (text(each, 'name') !== '' && 'value' in each)) return [item(each)];
    return entries(each).map(([key, value]) => setting(key, value, secret));
  };
  return activeSettings(
    withTemplates(program, resources).flatMap((each) => [
      ...valuesOf(each, VARIABLES).flatMap((own) => map(own, false)),
      ...valuesOf(each, LISTS).flatMap((own) => item(own)),
      ...valuesOf(each, SECRET_VARIABLES).flatMap((own) => map(own, true)),
      ...commandSettings(texts(valuesOf(each, 'command args commands containerargs'))),
      ...valuesOf(each, SCRIPTS).map((own) => setting('start script', own, true)),
      ...valuesOf(each, MOUNTS).map((own) => setting('volume', own, true)),
    ]),
  );
}
