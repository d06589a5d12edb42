// Finds, installs and starts Firefox for the step `firefox`.
import fs from 'node:fs';
import path from 'node:path';
import { installPackage, mayInstall } from '../apt.mjs';

const KNOWN = {
  linux: ['firefox-esr', 'firefox'].flatMap((name) =>
    ['/usr/bin', ...(process.env.PATH ?? '').split(path.delimiter)].map((folder) => path.join(folder, name)),
  ),
  darwin: ['/Applications/Firefox.app/Contents/MacOS/firefox'],
  win32: ['C:\\Program Files\\Mozilla Firefox\\firefox.exe'],
};

/** Path of Firefox; undefined without one. `FIREFOX_PATH` overrides it. */
function findFirefox() {
  const named = process.env.FIREFOX_PATH;
  return (named ? [named] : (KNOWN[process.platform] ?? [])).find((file) => fs.existsSync(file));
}

/** Finds Firefox. Without one, installs the distribution's through apt-get when it has the permission. */
export async function ensureFirefox() {
  if (!process.env.FIREFOX_PATH && !findFirefox() && (await mayInstall())) await installPackage('Firefox', 'firefox-esr');
  return findFirefox();
}

/** No network access of its own. Playwright switches off updates, telemetry and Safe Browsing. */
const PREFERENCES = {
  'app.normandy.enabled': false,
  'browser.newtab.preload': false,
  'browser.region.network.url': '',
  'browser.region.update.enabled': false,
  'browser.topsites.contile.enabled': false,
  'dom.push.connection.enabled': false,
  'extensions.blocklist.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'network.captive-portal-service.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  // Any other service finds no host: no DNS, no DNS over HTTPS and no proxy. The tests use 127.0.0.1.
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'network.proxy.type': 0,
  // Playwright relaxes this default, and the site must work with it.
  'security.fileuri.strict_origin_policy': true,
};

/** The first version in which the listener was seen. */
const WATCHES_WORKERS_SINCE = 153;

/** Starts Firefox through Playwright, over WebDriver BiDi. */
export async function launchFirefox() {
  const executablePath = findFirefox();
  if (!executablePath) throw new Error('No Firefox was found. Install it, or set FIREFOX_PATH to its executable.');
  const { firefox } = await import('playwright-core');
  // A release ignores `services.settings.server` without this variable.
  const env = { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' };
  const args = ['--remote-allow-system-access'];
  const browser = await firefox.launch({ channel: 'moz-firefox', executablePath, firefoxUserPrefs: PREFERENCES, env, args });
  emulateColourScheme(browser);
  await stopWatchingWorkers(browser);
  return browser;
}

/**
 * WebDriver in Firefox 153 attaches a debugger's listener to all workers. With it, `new Worker` in a worker can block for ever while another
 * worker starts or ends. A Firefox without WebDriver has no such listener, and the tests need none.
 */
async function stopWatchingWorkers(browser) {
  if (Number.parseInt(browser.version(), 10) < WATCHES_WORKERS_SINCE) return;
  const actor = 'chrome://remote/content/shared/js-process-actors/WebDriverWorkerListenerActor.sys.mjs';
  await evaluateInFirefox(browser, `ChromeUtils.importESModule('${actor}').unregisterWebDriverWorkerListenerActor()`);
}

/** The values of the preference that overrides `prefers-color-scheme`. */
const COLOUR_SCHEMES = { dark: 0, light: 1, system: 2 };

/** Playwright sends a command for the colour scheme to each new context, and Firefox 153 lacks it. A preference sets it for all pages. */
function emulateColourScheme(browser) {
  const connection = sessionOf(browser).connection;
  const sessions = Object.getPrototypeOf(sessionOf(browser));
  const { send } = sessions;
  sessions.send = function (method, parameters) {
    if (this.connection !== connection || method !== 'emulation.setMediaFeaturesOverride') return send.call(this, method, parameters);
    const scheme = COLOUR_SCHEMES[parameters.features['prefers-color-scheme'] ?? 'system'];
    return evaluateInFirefox(browser, `Services.prefs.setIntPref('layout.css.prefers-color-scheme.content-override', ${scheme})`);
  };
}

/** Playwright has no public way to send a command of WebDriver BiDi. */
function sessionOf(browser) {
  return browser._connection.toImpl(browser)._browserSession;
}

/** Evaluates an expression with the privileges of the browser itself. */
async function evaluateInFirefox(browser, expression) {
  const session = sessionOf(browser);
  const { contexts } = await session.send('browsingContext.getTree', { 'moz:scope': 'chrome' });
  const target = { context: contexts[0].context };
  const { exceptionDetails } = await session.send('script.evaluate', { expression, target, awaitPromise: false });
  if (exceptionDetails) throw new Error(`Firefox rejects ${expression}: ${exceptionDetails.text}`);
}
