// Makes search and links work when the site is opened from disk. With a web server it does nothing.
if (location.protocol === "file:") {
  // Browsers start no worker from a file, so the search runs in a hidden frame.
  window.Worker = class extends EventTarget {
    constructor(url) {
      super()
      const frame = document.body.appendChild(document.createElement("iframe"))
      frame.hidden = true
      this.inner = frame.contentWindow
      this.inner.postMessage = data => this.dispatchEvent(new MessageEvent("message", { data }))
      const script = Object.assign(frame.contentDocument.createElement("script"), { src: url })
      this.loaded = new Promise(resolve => script.addEventListener("load", resolve))
      frame.contentDocument.body.append(script)
    }

    postMessage(data) {
      this.loaded.then(() => this.inner.dispatchEvent(new MessageEvent("message", { data })))
    }
  }

  // Only a web server answers the address of a folder with its index.html.
  addEventListener("click", event => {
    const link = event.target.closest("a")
    if (link?.protocol === "file:" && link.pathname.endsWith("/")) link.pathname += "index.html"
  }, true)
}
